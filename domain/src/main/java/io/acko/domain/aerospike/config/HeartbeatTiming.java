package io.acko.domain.aerospike.config;

import java.time.Duration;

/**
 * The settings that determine how soon Aerospike nodes notice that another node has failed.
 *
 * @param interval {@code network.heartbeat.interval}
 * @param timeout {@code network.heartbeat.timeout}, in intervals
 * @param latency {@code network.fabric.latency-max-ms}
 */
public record HeartbeatTiming(Duration interval, long timeout, Duration latency) {
  /** The server's defaults. */
  public static final HeartbeatTiming DEFAULT =
      new HeartbeatTiming(Duration.ofMillis(150), 10, Duration.ofMillis(5));

  private static final long MAX_QUANTUM_MILLIS = 5_000;

  /**
   * Returns the longest time from the failure of an Aerospike node until the others form a new
   * cluster. First the node's heartbeat expires. The leading node (the principal) then reacts
   * within one "quantum interval", which is computed here as in server 8.1.2.
   */
  public Duration detectionTime() {
    Duration expiry = interval.multipliedBy(timeout);
    long quantum =
        Math.min(
            expiry.plus(interval.plus(latency).multipliedBy(2)).toMillis(),
            Math.max(MAX_QUANTUM_MILLIS, 2 * interval.toMillis()));
    return expiry.plusMillis(Math.max(quantum, 8 * latency.toMillis()));
  }
}
