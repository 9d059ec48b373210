package io.acko.adapters.simulation.engine;

import io.acko.application.port.runtime.TimeSource;
import java.time.Duration;
import java.time.Instant;

/** Simulated time, which advances from one event to the next. */
public final class VirtualClock implements TimeSource {
  public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private long elapsedMillis;
  private Instant now = START;

  @Override
  public Instant now() {
    return now;
  }

  public Duration elapsed() {
    return Duration.ofMillis(elapsedMillis);
  }

  long elapsedMillis() {
    return elapsedMillis;
  }

  void advanceTo(long millis) {
    if (millis > elapsedMillis) {
      elapsedMillis = millis;
      now = START.plusMillis(millis);
    }
  }
}
