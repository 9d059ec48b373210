package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.data.SystemMetadata;
import io.acko.adapters.simulation.aerospike.data.SystemMetadata.Module;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.math.BigInteger;
import java.util.Optional;

/** Info commands for truncation and eviction. */
final class Truncations {

  private static final BigInteger NANOS = BigInteger.valueOf(1_000_000);

  private final Mesh mesh;
  private final Server server;

  Truncations(Mesh mesh, Server server) {
    this.mesh = mesh;
    this.server = server;
  }

  void addTo(Commands commands) {
    commands
        .add("truncate", this::truncate)
        .add("truncate-namespace", this::truncateNamespace)
        .add("truncate-undo", this::undo)
        .add("truncate-namespace-undo", this::undo)
        .add("eviction-reset", this::resetEviction);
  }

  private String truncate(Command command) {
    return Command.namespaceError(command.namespace())
        .or(() -> command.missing("set"))
        .orElseGet(() -> note(command));
  }

  private String truncateNamespace(Command command) {
    return Command.namespaceError(command.namespace())
        .or(() -> command.parameter("set").map(_ -> "ERROR:4:unexpected set name"))
        .orElseGet(() -> note(command));
  }

  /**
   * Stores the time up to which records are truncated in the system metadata, or returns an error.
   */
  private String note(Command command) {
    if (!server.clusterView().migrateAllowed()) {
      return Commands.TIMEOUT;
    }
    long now = server.clock(mesh.time().now()) - SystemMetadata.EPOCH.toEpochMilli();
    long until = command.parameter("lut").map(Truncations::sinceEpoch).orElse(now);
    if (until <= 0) {
      return "ERROR:4:would truncate to 0";
    }
    if (until > now) {
      return "ERROR:4:would truncate in the future";
    }
    mesh.setMetadata(server, Module.TRUNCATE, key(command), Optional.of(Long.toString(until)));
    return "ok";
  }

  /**
   * Converts a last-update time from nanoseconds since 1970 to milliseconds since {@link
   * SystemMetadata#EPOCH}. Returns 0 for a non-numeric value.
   */
  private static long sinceEpoch(String lut) {
    return lut.matches("[0-9]{1,40}")
        ? new BigInteger(lut)
            .divide(NANOS)
            .subtract(BigInteger.valueOf(SystemMetadata.EPOCH.toEpochMilli()))
            .min(BigInteger.valueOf(Long.MAX_VALUE))
            .longValue()
        : 0;
  }

  private String undo(Command command) {
    if (server.metadata().get(Module.TRUNCATE, key(command)).isPresent()) {
      mesh.setMetadata(server, Module.TRUNCATE, key(command), Optional.empty());
    }
    return "ok";
  }

  private static String key(Command command) {
    String set = command.parameter("set").map(name -> "|" + name).orElse("");
    return command.parameter("namespace").orElse("") + set;
  }

  /** Removes the eviction cutoff, or sets it to {@code ttl} seconds from now. */
  private String resetEviction(Command command) {
    Optional<String> ttl = command.parameter("ttl");
    Optional<String> error =
        Command.namespaceError(command.namespace())
            .or(() -> ttl.filter(text -> text.length() > 9).map(_ -> "ERROR:4:ttl too big"));
    if (error.isEmpty()) {
      Optional<String> cutoff =
          ttl.filter(text -> text.matches("[0-9]+"))
              .map(seconds -> Long.toString(mesh.time().now() + 1_000 * Long.parseLong(seconds)));
      mesh.setMetadata(server, Module.EVICT, key(command), cutoff);
    }
    return error.orElse("ok");
  }
}
