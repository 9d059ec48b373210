package io.acko.bootstrap.endtoend;

import io.acko.application.port.runtime.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;

/** The system clock plus an offset that tests can advance. */
final class MovableClock implements TimeSource {
  private final AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);

  @Override
  public Instant now() {
    return Instant.now().plus(ahead.get());
  }

  void forward(Duration by) {
    ahead.updateAndGet(sum -> sum.plus(by));
  }
}
