package io.acko.domain.pod.witness;

import io.acko.domain.pod.migration.MigrationTimes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The doubt whether a replica lacks a record because of a late delete. All times are by the agent's
 * clock.
 *
 * @param clusterKey the server's cluster when the doubt began
 * @param replaced the witness that the note has replaced
 * @param excusableSince when the doubt began, as long as a departure could still explain it
 * @param timedOutAt when a delete or a write last timed out or was sent again
 * @param pendingSince since when the cluster has been stable, and the doubt open
 * @param comparedAt when the agent last tried to compare the counts
 */
public record Doubt(
    String clusterKey,
    StoredWitness replaced,
    Optional<Duration> excusableSince,
    Duration timedOutAt,
    Duration pendingSince,
    Duration comparedAt,
    CountComparison comparison) {
  /**
   * How long a delete can still be on its way. A connection between two servers that loses packets
   * is closed after 11 s with the default {@code fabric} settings ({@code socket.c}).
   */
  public static final Duration QUIET_TIME = Duration.ofSeconds(12);

  /** A doubt that is open for this long in a stable cluster may not end by itself. */
  public static final Duration LASTING = Duration.ofMinutes(1);

  /** Covers the quiet time, and some comparisons on a busy machine. */
  private static final Duration LONGEST_WAIT_BEFORE_STOP = Duration.ofSeconds(30);

  /** The part of a pod's grace period that stays for a slow hook, and for the server's shutdown. */
  private static final Duration TIME_TO_SHUT_DOWN = Duration.ofSeconds(30);

  /** The time between the comparisons of a lasting doubt. Each costs megabytes of responses. */
  private static final Duration SLOW_PERIOD = Duration.ofSeconds(30);

  /**
   * Returns how long a pod that is told to stop may wait for the end of a doubt, in whole seconds.
   */
  public static Duration waitBeforeStop(Duration gracePeriod) {
    return Duration.ofSeconds(
        Math.clamp(
            gracePeriod.minus(TIME_TO_SHUT_DOWN).toSeconds(),
            MigrationTimes.HOOK_TIMEOUT.toSeconds(),
            LONGEST_WAIT_BEFORE_STOP.toSeconds()));
  }

  static Doubt begin(String clusterKey, StoredWitness replaced, boolean isExcusable, Duration now) {
    return new Doubt(
        clusterKey,
        replaced,
        Optional.of(now).filter(_ -> isExcusable),
        now,
        now,
        now,
        CountComparison.NEW);
  }

  /** The earlier readings say nothing about the new timeout. */
  Doubt afterTimeout(Duration now) {
    return new Doubt(
        clusterKey, replaced, excusableSince, now, pendingSince, comparedAt, CountComparison.NEW);
  }

  /** Migrations move the records, so the earlier readings no longer count. */
  Doubt whileUnstable(Duration now) {
    return new Doubt(
        clusterKey, replaced, excusableSince, timedOutAt, now, comparedAt, CountComparison.NEW);
  }

  Doubt after(List<CountComparison.Reading> readings, Duration now) {
    CountComparison next = comparison;
    for (CountComparison.Reading reading : readings) {
      next = next.after(reading);
    }
    return new Doubt(clusterKey, replaced, excusableSince, timedOutAt, pendingSince, now, next);
  }

  Doubt withoutExcuse() {
    return new Doubt(
        clusterKey, replaced, Optional.empty(), timedOutAt, pendingSince, comparedAt, comparison);
  }

  boolean haveRetransmissionsEnded(Duration now) {
    return hasPassed(timedOutAt, QUIET_TIME, now);
  }

  boolean isLasting(Duration now) {
    return hasPassed(pendingSince, LASTING, now);
  }

  boolean isDueForComparison(Duration now) {
    return haveRetransmissionsEnded(now)
        && (!hasPassed(timedOutAt, LASTING, now)
            || !isLasting(now)
            || hasPassed(comparedAt, SLOW_PERIOD, now));
  }

  /** Returns what takes the place of the note. A witness holds only for its own cluster. */
  StoredWitness successor(String pod, ClusterSighting cluster) {
    return cluster.isStill(Optional.of(clusterKey))
        ? replaced
        : StoredWitness.ending(pod, clusterKey);
  }

  private static boolean hasPassed(Duration since, Duration time, Duration now) {
    return now.minus(since).compareTo(time) >= 0;
  }
}
