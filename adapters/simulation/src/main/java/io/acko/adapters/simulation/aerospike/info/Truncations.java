package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Info commands for truncation and eviction. They store thresholds but delete no records. */
final class Truncations {
  private static final Instant EPOCH = Instant.parse("2010-01-01T00:00:00Z");

  private static final BigInteger NANOS = BigInteger.valueOf(1_000_000);

  /** In insertion order. */
  private final List<Threshold> thresholds = new ArrayList<>();

  private final Mesh mesh;
  private final Server server;
  private int changes;

  /**
   * A truncation threshold.
   *
   * @param what a namespace, or a namespace and a set
   * @param until milliseconds since 2010
   */
  private record Threshold(String what, long until) {}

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
        .add("eviction-reset", Truncations::evict);
  }

  /** Returns a set's truncation threshold, or 0. */
  long of(String namespace, String set) {
    return thresholds.stream()
        .filter(one -> one.what().equals(namespace + "|" + set))
        .mapToLong(Threshold::until)
        .findFirst()
        .orElse(0);
  }

  int size() {
    return thresholds.size();
  }

  /** Returns the number of updates. */
  int changes() {
    return changes;
  }

  private String truncate(Command command) {
    return Command.complaint(command.namespace())
        .or(() -> command.missing("set"))
        .orElseGet(() -> note(command));
  }

  private String truncateNamespace(Command command) {
    return Command.complaint(command.namespace())
        .or(() -> command.parameter("set").map(_ -> "ERROR:4:unexpected set name"))
        .orElseGet(() -> note(command));
  }

  private String note(Command command) {
    if (!server.clusterView().migrateAllowed()) {
      return Commands.TIMEOUT;
    }
    long now = Duration.between(EPOCH, Instant.ofEpochMilli(mesh.time().now())).toMillis();
    long until = command.parameter("lut").map(Truncations::sinceEpoch).orElse(now);
    if (until <= 0) {
      return "ERROR:4:would truncate to 0";
    }
    if (until > now) {
      return "ERROR:4:would truncate in the future";
    }
    put(new Threshold(key(command), until));
    changes++;
    return "ok";
  }

  private void put(Threshold threshold) {
    for (int i = 0; i < thresholds.size(); i++) {
      if (thresholds.get(i).what().equals(threshold.what())) {
        thresholds.set(i, threshold);
        return;
      }
    }
    thresholds.add(threshold);
  }

  /** Parses nanoseconds since 1970. A non-numeric value is read as 0. */
  private static long sinceEpoch(String lut) {
    return lut.matches("[0-9]{1,40}")
        ? new BigInteger(lut)
            .divide(NANOS)
            .subtract(BigInteger.valueOf(EPOCH.toEpochMilli()))
            .min(BigInteger.valueOf(Long.MAX_VALUE))
            .longValue()
        : 0;
  }

  private String undo(Command command) {
    String what = key(command);
    if (thresholds.removeIf(one -> one.what().equals(what))) {
      changes++;
    }
    return "ok";
  }

  private static String key(Command command) {
    String set = command.parameter("set").map(name -> "|" + name).orElse("");
    return command.parameter("namespace").orElse("") + set;
  }

  private static String evict(Command command) {
    return Command.complaint(command.namespace())
        .or(
            () ->
                command
                    .parameter("ttl")
                    .filter(ttl -> ttl.length() > 9)
                    .map(_ -> "ERROR:4:ttl too big"))
        .orElse("ok");
  }

  @Override
  public String toString() {
    return thresholds.stream()
        .map(one -> one.what() + "=" + one.until())
        .collect(Collectors.joining(";"));
  }
}
