package io.acko.adapters.testkit.controlplane;

import java.time.Duration;

/** Sleeps. On interruption, restores the flag and throws an unchecked exception. */
final class Pause {
  private Pause() {}

  static void of(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException interruption) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while waiting", interruption);
    }
  }
}
