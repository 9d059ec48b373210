package io.acko.domain.observation;

import io.acko.domain.status.Reason;
import java.util.Optional;

/**
 * A storage or memory limit that an Aerospike namespace has reached on one node, and at which the
 * server stops accepting writes. The server checks these limits only every ten seconds, so its
 * statistic {@code stop_writes} may still be false.
 *
 * @param figure the part of a message that gives the usage and the limit, such as "72% of its
 *     storage is used, and stop-writes-used-pct is 70"
 */
public record BreachedLimit(Reason reason, String figure) {
  /** Returns the first limit that is reached. */
  public static Optional<BreachedLimit> of(
      ObservedStorageUsage storage, AerospikeProcessInfo host) {
    int used = storage.usedPercent().known().orElse(0);
    int usedLimit = storage.usedPercentLimit().known().orElse(0);
    if (usedLimit > 0 && used >= usedLimit) {
      return Optional.of(
          new BreachedLimit(
              Reason.DATA_USED_PCT,
              used + "% of its storage is used, and stop-writes-used-pct is " + usedLimit));
    }
    int free = storage.availablePercent().known().orElse(100);
    int freeLimit = storage.availablePercentLimit().known().orElse(0);
    if (free < freeLimit) {
      return Optional.of(
          new BreachedLimit(
              Reason.DATA_AVAIL_PCT,
              free + "% of its blocks are free, and stop-writes-avail-pct is " + freeLimit));
    }
    if (storage.indexesPercent() >= 100) {
      return Optional.of(
          new BreachedLimit(Reason.INDEXES_MEMORY_BUDGET, storage.describeIndexes()));
    }
    int headroom = storage.memoryHeadroom(host.freeMemoryPercent());
    if (headroom < 0) {
      int limit = storage.systemMemoryPercentLimit().known().orElseThrow();
      return Optional.of(
          new BreachedLimit(
              Reason.SYSTEM_MEMORY,
              (limit - headroom)
                  + "% of the memory is used, and stop-writes-sys-memory-pct is "
                  + limit));
    }
    return Optional.empty();
  }
}
