package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.pod.PodClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The contract of every {@link PodClock} implementation. */
public abstract class PodClockContract {
  private static final Duration PAUSE = Duration.ofMillis(20);

  /** Returns the clock of an agent that starts now. */
  protected abstract PodClock startClock();

  /** Returns the time of the pod's machine. */
  protected abstract Instant now();

  /** Lets at least this much time pass. */
  protected abstract void pass(Duration time) throws InterruptedException;

  @Test
  void wallTimeIsThatOfTheMachine() throws InterruptedException {
    PodClock clock = startClock();
    pass(PAUSE);

    Instant before = now();
    Instant shown = clock.wallTime();

    assertThat(shown).isBetween(before, now());
  }

  @Test
  void elapsedTimeCountsFromTheStartOfEachAgent() throws InterruptedException {
    PodClock first = startClock();
    assertThat(first.elapsed()).isBetween(Duration.ZERO, Duration.ofMinutes(1));
    pass(PAUSE);

    Duration ofSecond = startClock().elapsed();

    assertThat(ofSecond).isGreaterThanOrEqualTo(Duration.ZERO);
    assertThat(first.elapsed()).isGreaterThanOrEqualTo(ofSecond.plus(PAUSE));
  }
}
