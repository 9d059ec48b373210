package io.acko.bootstrap.blackbox;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The suite's only way to wait. */
final class Waits {
  /** Only ends a test that has failed, so it is long enough for image pulls on a busy machine. */
  private static final Duration TIMEOUT =
      Duration.ofMinutes(Long.getLong("e2e.timeout-minutes", 10));

  private Waits() {}

  static ConditionFactory await(String what) {
    return Awaitility.await(what)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .dontCatchUncaughtExceptions();
  }
}
