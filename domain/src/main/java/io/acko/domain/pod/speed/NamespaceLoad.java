package io.acko.domain.pod.speed;

import io.acko.domain.aerospike.info.InfoFields;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * What one member reports about one Aerospike namespace during a migration.
 *
 * @param hasQueue whether a file or device has two or more blocks waiting to be written
 * @param timeouts the requests and messages that have timed out since the server's start
 * @param received the records that migrations have brought since the server's start
 * @param safeRecordsPerSecond how fast records may arrive; infinite without a disk
 * @param sending the partitions that the member is sending now
 * @param toSend the partitions that it has yet to send
 */
public record NamespaceLoad(
    boolean hasQueue,
    boolean stopsWrites,
    long timeouts,
    long received,
    double safeRecordsPerSecond,
    long sending,
    long toSend) {
  private static final Pattern COUNT = Pattern.compile("[0-9]{1,15}");
  private static final long MEBIBYTE = 1 << 20;

  /** The default of {@code max-write-cache}. Clients get {@code DeviceOverload} beyond it. */
  private static final long WRITE_CACHE_BYTES = 64 * MEBIBYTE;

  /** The two waiting blocks that show a queue, and the block that is being written. */
  private static final long UNNOTICED_BYTES = 3 * 8 * MEBIBYTE;

  /** From the growth of a queue until the senders have slowed down. */
  private static final double REACTION_SECONDS = SpeedSteps.PERIOD.toMillis() * 1.2 / 1_000;

  /** Reads the response to {@code namespace/NAME}. A missing counter counts as 0. */
  public static NamespaceLoad of(InfoFields fields) {
    return new NamespaceLoad(
        numbers(fields, "write_q").anyMatch(blocks -> blocks >= 2),
        fields.bool("stop_writes").is(true),
        numbers(fields, "_timeout", "_repl_write", "_dup_res", "migrate_record_retransmits").sum(),
        count(fields, "migrate_record_receives"),
        safeRate(fields),
        count(fields, "migrate_tx_partitions_active"),
        count(fields, "migrate_tx_partitions_remaining"));
  }

  /**
   * A receiver acknowledges records until its queue is far longer than clients tolerate ({@code
   * migrate.c}). So the queue must have room for all that arrives until the senders react, even if
   * the disk writes nothing meanwhile.
   */
  private static double safeRate(InfoFields fields) {
    long disks = numbers(fields, ".write_q", ".backing_write_q").count();
    long usedBytes = count(fields, "data_used_bytes");
    if (disks == 0 || usedBytes == 0) {
      return Double.POSITIVE_INFINITY;
    }
    long cache = fields.count("storage-engine.max-write-cache").known().orElse(WRITE_CACHE_BYTES);
    double recordBytes = (double) usedBytes / Math.max(1, count(fields, "objects"));
    return disks * Math.max(MEBIBYTE, cache - UNNOTICED_BYTES) / REACTION_SECONDS / recordBytes;
  }

  private static long count(InfoFields fields, String key) {
    return fields.count(key).known().orElse(0L);
  }

  private static LongStream numbers(InfoFields fields, String... endings) {
    return fields.valuesOfKeysThatEndWith(endings).stream()
        .filter(COUNT.asMatchPredicate())
        .mapToLong(Long::parseLong);
  }
}
