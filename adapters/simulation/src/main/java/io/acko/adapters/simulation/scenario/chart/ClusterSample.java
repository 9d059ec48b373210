package io.acko.adapters.simulation.scenario.chart;

import java.time.Duration;

/**
 * How the servers stand at one moment.
 *
 * @param wanted how many servers the resource asks for
 * @param serving how many clients can connect to
 * @param migrating partitions that are still to be moved, as all servers together count them
 * @param tried writes that clients have tried so far
 * @param acknowledged writes that were acknowledged so far
 * @param missing acknowledged records that a client does not find now; they may come back; as it
 *     was seen last while no server serves
 */
public record ClusterSample(
    Duration at,
    int wanted,
    int serving,
    int migrating,
    long tried,
    long acknowledged,
    long missing) {

  /** What is known before anything was looked at. */
  static final ClusterSample NONE = new ClusterSample(Duration.ZERO, 0, 0, 0, 0, 0, 0);

  /** Servers are wanted and none takes clients, so that nobody knows what is missing. */
  public boolean isOutOfReach() {
    return wanted > 0 && serving == 0;
  }

  ClusterSample since(Duration begin) {
    return new ClusterSample(
        at.minus(begin), wanted, serving, migrating, tried, acknowledged, missing);
  }
}
