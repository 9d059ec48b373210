package io.acko.domain.backup.store;

import io.acko.domain.json.ImmutableSortedMap;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * When the records of a namespace were due to expire, counted right after they were backed up. The
 * comparison with a later backup uses this to distinguish expiry from a loss.
 *
 * @param countedAt when the count began. The backup had read its last record by then
 * @param records how many records were counted, including those without a TTL. It differs from the
 *     number in the backup if records were written or removed in between
 * @param bySecondsLeft the numbers of records with a TTL, in groups. A key is the shortest time
 *     that a record of the group had left at {@code countedAt}
 */
public record Expirations(Instant countedAt, long records, SortedMap<Long, Long> bySecondsLeft) {
  /**
   * The times within a group differ by at most this much. TTLs of up to one day then need about a
   * hundred groups, which keeps the manifest small.
   */
  private static final int GROUP_WIDTH_PERCENT = 10;

  public Expirations {
    bySecondsLeft = ImmutableSortedMap.copyOf(bySecondsLeft);
  }

  /** Groups the numbers of records by the times at which they expire. */
  public static Expirations of(Instant countedAt, long records, Map<Instant, Long> byTime) {
    TreeMap<Long, Long> groups = new TreeMap<>();
    new TreeMap<>(byTime)
        .forEach(
            (time, count) -> {
              long left = Math.max(0, Duration.between(countedAt, time).toSeconds());
              boolean fits =
                  !groups.isEmpty() && 100 * left <= (100 + GROUP_WIDTH_PERCENT) * groups.lastKey();
              groups.merge(fits ? groups.lastKey() : left, count, Long::sum);
            });
    return new Expirations(countedAt, records, groups);
  }

  /** Returns how many of the counted records were not due to expire by a time. */
  long outlasting(Instant time) {
    long seconds = Duration.between(countedAt, time).toSeconds();
    return records
        - bySecondsLeft.headMap(seconds + 1).values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the time at which each group begins to expire, earliest first. */
  List<Instant> times() {
    return bySecondsLeft.keySet().stream().map(countedAt::plusSeconds).toList();
  }
}
