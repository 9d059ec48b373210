package io.acko.adapters.aerospike.info;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterStableResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Waits until real Aerospike nodes form a stable cluster. */
final class ClusterFormationWait {
  private static final Duration LONGEST = Duration.ofMinutes(2);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

  private ClusterFormationWait() {}

  /**
   * Returns when every node reports a stable cluster.
   *
   * @param log the server logs, for the failure message
   */
  static void await(List<AerospikeEndpoint> servers, Supplier<String> log) {
    long end = System.nanoTime() + LONGEST.toNanos();
    Map<String, Reading<AerospikeNodeInfo>> readings = Map.of();
    while (System.nanoTime() < end) {
      readings = new InfoProtocolReader().read(servers, READ_TIMEOUT);
      if (readings.values().stream().allMatch(ClusterFormationWait::isStable)) {
        return;
      }
      pause();
    }
    throw new IllegalStateException(
        "the servers formed no cluster: " + readings + "\n" + log.get());
  }

  private static boolean isStable(Reading<AerospikeNodeInfo> reading) {
    return reading
        .flatMap(node -> node.membership().stability())
        .known()
        .filter(ClusterStableResponse.Stable.class::isInstance)
        .isPresent();
  }

  private static void pause() {
    try {
      Thread.sleep(200);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }
}
