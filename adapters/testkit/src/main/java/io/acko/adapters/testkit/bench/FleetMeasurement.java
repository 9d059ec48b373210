package io.acko.adapters.testkit.bench;

import java.util.OptionalLong;

/**
 * The cost of creating and then running many single-node clusters.
 *
 * @param residentBytes resident memory at the end of the idle period
 */
public record FleetMeasurement(
    int clusters,
    OperationMeasurement creation,
    OperationMeasurement idle,
    OptionalLong residentBytes) {

  /** Returns the idle CPU usage as a fraction of one core. */
  double idleShare() {
    return (double) idle.cost().cpuTime().toNanos() / idle.took().toNanos();
  }
}
