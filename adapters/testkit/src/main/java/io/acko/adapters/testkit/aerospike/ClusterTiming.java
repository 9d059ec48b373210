package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * How long simulated Aerospike nodes take to detect membership changes and to migrate.
 *
 * @param speed how many times faster than real time the nodes run
 */
public record ClusterTiming(MeshSettings settings, int speed) {
  /** Runs in real time. */
  public ClusterTiming(MeshSettings settings) {
    this(settings, 1);
  }

  /** Returns a clock for the nodes that starts at the current time. */
  public InstantSource startClock() {
    Instant start = Instant.now();
    return () -> start.plus(Duration.between(start, Instant.now()).multipliedBy(speed));
  }

  /** Returns zero delays, for tests that do not depend on timing. */
  public static ClusterTiming immediate() {
    return new ClusterTiming(MeshSettings.immediate());
  }

  /** Returns the delays measured on an idle machine. */
  public static ClusterTiming measured() {
    return new ClusterTiming(MeshSettings.measured());
  }
}
