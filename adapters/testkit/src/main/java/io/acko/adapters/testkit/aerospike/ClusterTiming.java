package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;

/** How long simulated Aerospike nodes take to detect membership changes and to migrate. */
public record ClusterTiming(MeshSettings settings) {

  /** Returns zero delays, for tests that do not depend on timing. */
  public static ClusterTiming immediate() {
    return new ClusterTiming(MeshSettings.immediate());
  }

  /** Returns the delays measured on an idle machine. */
  public static ClusterTiming measured() {
    return new ClusterTiming(MeshSettings.measured());
  }
}
