package io.acko.domain.status;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The progress of a restart, a scaling or a migration. It is only reported; no decision uses it.
 *
 * @param summary a text such as {@code restarting pod 2 of 3, migrating 1840 partitions, 40% done,
 *     about 45s left}
 * @param completedPods the pods that were restarted, added or removed, and whose migrations have
 *     finished
 * @param currentPod the position of the pod in progress, starting at 1; in a batch, the highest
 *     position. It equals {@code completedPods} while a canary awaits approval
 * @param totalPods zero if partitions migrate although no pod is changed, as after a crash
 * @param percentDone a pod in progress counts in part, by the partitions that have migrated
 * @param remainingPartitions empty unless every Aerospike node responded
 * @param timeLeft the rounded estimate of the remaining time; empty if the observations do not
 *     allow an estimate
 * @param podStartTime when the work on the current pod began; empty if the work was interrupted
 * @param podDuration how long the previous pod took
 * @param migrationStart the first count of remaining partitions in the present migration
 */
public record ChangeProgress(
    String summary,
    int completedPods,
    int currentPod,
    int totalPods,
    int percentDone,
    Optional<Long> remainingPartitions,
    Optional<Duration> timeLeft,
    Optional<Instant> podStartTime,
    Optional<Duration> podDuration,
    Optional<Sample> migrationStart) {
  private static final Duration SHOWN_IN_SECONDS = Duration.ofMinutes(2);
  private static final long SECONDS_STEP = 5;

  /** The number of partitions that were left to migrate at some time. */
  public record Sample(Instant time, long partitions) {
    /**
     * Returns the fraction of this sample's partitions that has migrated since the sample was
     * taken.
     *
     * @param left the number of partitions that still have to migrate now
     */
    public double migratedShare(long left) {
      return partitions > 0 ? 1 - (double) left / partitions : 0;
    }
  }

  /**
   * Rounds an estimate up to a multiple of 5 seconds, or to whole minutes if it is two minutes or
   * more. Estimates tend to be too short, because the first partitions migrate fastest.
   */
  public static Duration rounded(Duration estimate) {
    return estimate.compareTo(SHOWN_IN_SECONDS) < 0
        ? Duration.ofSeconds(
            Math.max(1, Math.ceilDiv(estimate.toSeconds(), SECONDS_STEP)) * SECONDS_STEP)
        : Duration.ofMinutes(Math.ceilDiv(estimate.toSeconds(), Duration.ofMinutes(1).toSeconds()));
  }

  /** Formats a time for a message. */
  public static String text(Duration time) {
    if (time.compareTo(SHOWN_IN_SECONDS) < 0) {
      return time.toSeconds() + "s";
    }
    return (time.toHours() > 0 ? time.toHours() + "h" : "") + time.toMinutesPart() + "m";
  }
}
