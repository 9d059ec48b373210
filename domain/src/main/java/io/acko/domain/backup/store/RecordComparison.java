package io.acko.domain.backup.store;

import io.acko.domain.status.RecordCounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the records of one namespace in an earlier and a later backup.
 *
 * <p>The number of records has <em>dropped</em> if both of these shares exceed the tolerance:
 *
 * <ul>
 *   <li>the share by which the number of all records has fallen, and
 *   <li>the share that is missing of the records that were not due to expire.
 * </ul>
 *
 * <p>For example, a backup has 1,000 records, of which 700 are due to expire before the next
 * backup. With a tolerance of 33%, the next backup needs 201 records. Without the times of expiry,
 * as in a backup of release 0.1.0, no record counts as due.
 */
final class RecordComparison {
  /** Only records without a TTL outlast half of this, because a TTL is at most ten years. */
  private static final Duration BEYOND_EVERY_TTL = Duration.ofDays(30 * 365);

  private final BackupData.Namespace earlier;
  private final long records;
  private final int maxDropPercent;

  /** How many records of the earlier backup were not due to expire before the later backup. */
  private final long expected;

  /** How many of the expected records the later backup lacks at least. */
  private final long missing;

  RecordComparison(BackupData.Namespace earlier, BackupData later, int maxDropPercent) {
    this.earlier = earlier;
    this.records = later.records(earlier.name());
    this.maxDropPercent = maxDropPercent;
    // If many records vanished between the earlier backup and its count, the count says too little
    // about the records in that backup.
    Optional<Expirations> before =
        earlier
            .expirations()
            .filter(one -> !exceeds(earlier.records() - one.records(), earlier.records()));
    Optional<Expirations> after = later.expirations(earlier.name());
    if (before.isPresent() && after.isPresent()) {
      this.expected = outlasting(before.get(), after.get().countedAt());
      this.missing = missing(before.get(), after.get());
    } else {
      this.expected = earlier.records();
      this.missing = Math.max(0, expected - records);
    }
  }

  boolean hasDropped() {
    return exceeds(earlier.records() - records, earlier.records()) && exceeds(missing, expected);
  }

  RecordCounts counts() {
    return new RecordCounts(earlier.name(), records, earlier.records(), missing);
  }

  private boolean exceeds(long part, long whole) {
    return 100 * part > maxDropPercent * whole;
  }

  private long outlasting(Expirations before, Instant time) {
    return Math.min(earlier.records(), before.outlasting(time));
  }

  /**
   * New records must not hide the loss of records that would have outlived them, as when new
   * sessions replace a truncated set of accounts. So the records that outlast each time of expiry
   * are compared too. The two backups group their times differently, which is why a record still
   * counts if it has half of that time left.
   */
  private long missing(Expirations before, Expirations after) {
    Instant now = after.countedAt();
    long notCounted = Math.max(0, records - after.records());
    long most = Math.max(0, expected - records);
    List<Instant> times =
        Stream.concat(before.times().stream(), Stream.of(now.plus(BEYOND_EVERY_TTL)))
            .filter(now::isBefore)
            .toList();
    for (Instant time : times) {
      Instant halfway = now.plus(Duration.between(now, time).dividedBy(2));
      long found = after.outlasting(halfway) + notCounted;
      most = Math.max(most, outlasting(before, time.minusSeconds(1)) - found);
    }
    return most;
  }
}
