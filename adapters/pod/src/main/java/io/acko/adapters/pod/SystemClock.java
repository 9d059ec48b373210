package io.acko.adapters.pod;

import io.acko.application.port.pod.PodClock;
import java.time.Duration;
import java.time.Instant;

/** The wall clock and the monotonic clock of the machine. */
final class SystemClock implements PodClock {
  private final long started = System.nanoTime();

  @Override
  public Instant wallTime() {
    return Instant.now();
  }

  @Override
  public Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - started);
  }
}
