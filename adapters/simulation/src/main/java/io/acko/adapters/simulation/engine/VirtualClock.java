package io.acko.adapters.simulation.engine;

import io.acko.application.port.runtime.TimeSource;
import java.time.Duration;
import java.time.Instant;

/** The time of a world, which moves only from event to event. */
public final class VirtualClock implements TimeSource {
  /** When every world begins. */
  public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private long elapsedMillis;
  private Instant now = START;

  @Override
  public Instant now() {
    return now;
  }

  /** How long the world has existed. */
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
