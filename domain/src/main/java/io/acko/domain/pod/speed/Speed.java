package io.acko.domain.pod.speed;

/**
 * One step of the speed of a server's migrations.
 *
 * <p>Each thread sends one partition at a time, and by default sleeps after each record. That sleep
 * is the main limit for small records. Removing it also costs less CPU time than more threads,
 * because the server scans a table of each open partition every millisecond ({@code migrate.c}).
 *
 * @param threads {@code migrate-threads}
 * @param sleeps whether {@code migrate-sleep} has its default of one microsecond, instead of 0
 */
public record Speed(int threads, boolean sleeps) {
  /** The server's own speed. The agent never goes below it. */
  public static final Speed DEFAULT = new Speed(1, /* sleeps= */ true);

  static final int MAX_THREADS = 8;

  /** A thread may become this many times as fast without its sleep. 8.1.2 reached about four. */
  static final int GAIN_WITHOUT_SLEEP = 8;

  /** About what a small record takes at the default speed, in microseconds (measured on 8.1.2). */
  private static final long RECORD_MICROS = 150;

  /** Limits all threads together to 500 records a second, in microseconds. */
  private static final long BRAKE_MICROS = 2_000;

  /**
   * By default a server accepts only this many partitions at once, and during a higher speed all.
   */
  private static final long DEFAULT_SENDERS = 4;

  Speed withMoreThreads() {
    return new Speed(Math.min(MAX_THREADS, threads + Math.max(1, threads / 2)), sleeps);
  }

  Speed lower() {
    return threads == 1 ? DEFAULT : new Speed(threads * 2 / 3, sleeps);
  }

  /**
   * Returns {@code migrate-sleep} in microseconds. A thread that is no longer needed first finishes
   * its partition, which can take many seconds. Until then, a longer sleep makes up for it.
   *
   * @param sending the number of partitions that the server is sending now
   * @param isUrgent whether a write queue is growing
   * @param members the size of the cluster
   */
  public long sleep(long sending, boolean isUrgent, long members) {
    if (sending > threads) {
      return sleeps ? sending * (isUrgent ? BRAKE_MICROS : RECORD_MICROS) / threads : 1;
    }
    if (isUrgent && members - 1 > DEFAULT_SENDERS) {
      return RECORD_MICROS;
    }
    return sleeps ? 1 : 0;
  }

  public String text() {
    return threads + (threads == 1 ? " thread" : " threads") + (sleeps ? "" : " without sleep");
  }
}
