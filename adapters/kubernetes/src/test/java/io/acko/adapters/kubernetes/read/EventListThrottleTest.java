package io.acko.adapters.kubernetes.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.ObservedEvent;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventListThrottleTest {
  private long now;
  private int lists;
  private final EventListThrottle throttle = new EventListThrottle(() -> now);

  @Test
  void fastListsAreNotSkipped() {
    readAll(1_000, Duration.ofMillis(2));

    assertThat(lists).isEqualTo(1_000);
  }

  @Test
  void slowListsAreSkippedAndResumeAfterPause() {
    readAll(1_000, Duration.ofMillis(200));
    assertThat(lists).isBetween(10, 20);
    assertThat(read(999, Duration.ZERO)).isEmpty();

    now += Duration.ofSeconds(2).toNanos();

    assertThat(read(999, Duration.ZERO)).isPresent();
  }

  @Test
  void skippedListReturnsTheEventsLastRead() {
    readAll(1_000, Duration.ofMillis(200));
    int before = lists;

    assertThat(read(0, Duration.ZERO)).isPresent();
    assertThat(lists).isEqualTo(before);
  }

  private void readAll(int objects, Duration each) {
    for (int i = 0; i < objects; i++) {
      read(i, each);
    }
  }

  private Optional<List<ObservedEvent>> read(int object, Duration takes) {
    return throttle.read(
        new Uid("uid-" + object),
        () -> {
          lists++;
          now += takes.toNanos();
          return Optional.of(List.of());
        });
  }
}
