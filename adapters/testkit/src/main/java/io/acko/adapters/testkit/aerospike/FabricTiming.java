package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;

/** How long simulated Aerospike nodes take to detect membership changes and to migrate. */
public record FabricTiming(MeshSettings settings) {

  /** Returns zero delays, for tests that do not depend on timing. */
  public static FabricTiming immediate() {
    return new FabricTiming(MeshSettings.immediate());
  }

  /** Returns the delays measured on an idle machine. */
  public static FabricTiming measured() {
    return new FabricTiming(MeshSettings.measured());
  }
}
