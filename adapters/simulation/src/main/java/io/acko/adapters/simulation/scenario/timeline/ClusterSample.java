package io.acko.adapters.simulation.scenario.timeline;

import java.time.Duration;

/**
 * The state of the Aerospike cluster at one time.
 *
 * @param desired the desired size
 * @param available the number of nodes that accept clients
 * @param migrating the remaining partition migrations, summed over all nodes
 * @param attempted the client writes attempted so far
 * @param acknowledged the client writes acknowledged so far
 * @param missing the acknowledged records that cannot be found; the last known value if no node is
 *     available
 * @param deleted the records that the clients have deleted permanently
 * @param returned how many of those a client can read
 */
public record ClusterSample(
    Duration at,
    int desired,
    int available,
    int migrating,
    long attempted,
    long acknowledged,
    long missing,
    long deleted,
    long returned) {

  static final ClusterSample NONE = new ClusterSample(Duration.ZERO, 0, 0, 0, 0, 0, 0, 0, 0);

  /** Whether no node is available although some are desired, so missing records are unknown. */
  public boolean isUnreachable() {
    return desired > 0 && available == 0;
  }

  ClusterSample since(Duration begin) {
    return new ClusterSample(
        at.minus(begin),
        desired,
        available,
        migrating,
        attempted,
        acknowledged,
        missing,
        deleted,
        returned);
  }
}
