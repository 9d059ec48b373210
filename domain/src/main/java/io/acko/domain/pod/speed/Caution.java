package io.acko.domain.pod.speed;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * What the agent has learned about the cluster during one migration.
 *
 * @param pause how long it waits after harm before it tries a higher speed; zero before any harm
 * @param keepsSleep whether a disk has fallen behind, so that only the small steps remain
 * @param toleratedLatency the highest {@link ClientLatency} that is no harm
 */
record Caution(Duration pause, boolean keepsSleep, Duration toleratedLatency) {
  private static final Duration HARMLESS_LATENCY = Duration.ofMillis(4);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(4);

  static final Caution NONE = new Caution(Duration.ZERO, /* keepsSleep= */ false, HARMLESS_LATENCY);

  boolean hasSeenHarm() {
    return pause.isPositive();
  }

  /** The pause doubles, so that a cluster at its limit spends little time above it. */
  Caution afterHarm(boolean isOfDisk) {
    Duration longer =
        hasSeenHarm()
            ? Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE))
            : SpeedSteps.REVIEW;
    return new Caution(longer, keepsSleep || isOfDisk, toleratedLatency);
  }

  /**
   * Requests that are as slow with one thread are no reason to stay with it. A latency is a power
   * of two, so an equal one is less than twice as high.
   */
  Caution withLatencyOfOneThread(Duration latency) {
    return new Caution(pause, keepsSleep, Collections.max(List.of(HARMLESS_LATENCY, latency)));
  }
}
