package io.acko.adapters.simulation.aerospike.data;

/**
 * The speed of migrations.
 *
 * <p>The speed was measured on server 8.1.2, by migrating 1,421 partitions with one thread. Without
 * records, this took 1.2 to 2.2 s. With 10,000 small records, it took about 34 s.
 *
 * @param microsPerPartition the cost of an empty partition
 * @param microsPerRecord the cost per record, excluding {@code migrate-sleep}
 */
public record MigrationRate(long microsPerPartition, long microsPerRecord) {
  private static final int REAL_PARTITIONS = 4096;

  /** A simulated record stands for many real ones, so its default sleep is longer too. */
  private static final long SHORTEST_SLEEP_MICROS = 1_000;

  /**
   * Returns the measured rate for a simulation with this many partitions. If there are fewer than
   * the real 4,096, each partition takes longer, so that the total time stays the same.
   */
  public static MigrationRate measured(int partitions) {
    return new MigrationRate(1_000L * REAL_PARTITIONS / partitions, 2_000);
  }

  /** Returns instant migrations. */
  public static MigrationRate immediate() {
    return new MigrationRate(0, 0);
  }

  /**
   * Returns the time to migrate one partition. Concurrent threads slow each other down: in
   * measurements, four threads were about three times as fast as one.
   */
  long micros(int records, long sleepMicros, int busyThreads) {
    if (microsPerPartition == 0) {
      return 0;
    }
    long alone =
        microsPerPartition
            + records
                * (microsPerRecord
                    + (sleepMicros == 0 ? 0 : Math.max(SHORTEST_SLEEP_MICROS, sleepMicros)));
    return alone + alone * (busyThreads - 1) / 9;
  }
}
