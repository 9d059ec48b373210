package io.acko.adapters.simulation.aerospike.conf;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A parsed {@code aerospike.conf}. */
public record ServerConf(ConfBlock root) {

  /** The configuration, or the startup error. */
  public sealed interface ParseResult {
    default Optional<ServerConf> accepted() {
      return switch (this) {
        case Accepted(ServerConf conf) -> Optional.of(conf);
        case Rejected _ -> Optional.empty();
      };
    }

    default Optional<StartupError> rejected() {
      return switch (this) {
        case Accepted _ -> Optional.empty();
        case Rejected(StartupError rejection) -> Optional.of(rejection);
      };
    }

    /** The server starts. */
    record Accepted(ServerConf conf) implements ParseResult {}

    /** The server exits with its first error. */
    record Rejected(StartupError rejection) implements ParseResult {}
  }

  private static final String PATH = "/etc/aerospike/aerospike.conf";

  /** Parses and validates a configuration file that may be missing. */
  public static ParseResult open(Optional<String> text, HostEnvironment host) {
    return text.map(found -> read(found, host))
        .orElseGet(() -> new ParseResult.Rejected(StartupError.noFile(PATH)));
  }

  /** Parses and validates a configuration like the server. */
  public static ParseResult read(String text, HostEnvironment host) {
    try {
      ConfBlock root = ConfReader.read(text, host);
      new StartupChecks(root, host).all();
      return new ParseResult.Accepted(new ServerConf(root));
    } catch (ConfRejectedException rejected) {
      return new ParseResult.Rejected(rejected.rejection());
    }
  }

  /** Parses a configuration without validating it. */
  public static ServerConf unchecked(String text) {
    return new ServerConf(ConfOutline.read(text));
  }

  /** Returns the configured node id in upper case. */
  public Optional<String> nodeId() {
    return root.block("service")
        .value("node-id")
        .map(id -> id.toUpperCase(Locale.ROOT).replaceFirst("^0+(?=.)", ""));
  }

  public String workDirectory() {
    return root.block("service").value("work-directory").orElse("/opt/aerospike");
  }

  public List<ConfBlock> namespaces() {
    return root.all("namespace");
  }

  public ConfBlock network(String section) {
    return root.block("network").block(section);
  }

  public List<String> failedBestPractices(HostEnvironment host) {
    return StartupChecks.failedPractices(root, host);
  }

  /** Returns the seeds as {@code host:port}. */
  public List<String> seeds() {
    return network("heartbeat").values("mesh-seed-address-port").stream()
        .map(seed -> seed.replaceAll("\\s+", ":"))
        .toList();
  }

  public int heartbeatPort() {
    return (int) network("heartbeat").number("port", 3002);
  }

  /** Returns whether the namespace uses device storage or storage-backed memory. */
  public static boolean isPersistent(ConfBlock namespace) {
    ConfBlock engine = namespace.block("storage-engine");
    return isDevice(namespace) || hasBacking(engine);
  }

  public static boolean isDevice(ConfBlock namespace) {
    return namespace.block("storage-engine").name().equals("device");
  }

  /** Returns whether the storage engine has files or devices. */
  public static boolean hasBacking(ConfBlock engine) {
    return !engine.values("file").isEmpty() || !engine.values("device").isEmpty();
  }
}
