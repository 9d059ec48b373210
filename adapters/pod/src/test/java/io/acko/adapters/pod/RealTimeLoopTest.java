package io.acko.adapters.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.application.pod.PodTask;
import io.acko.application.port.pod.PodClock;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class RealTimeLoopTest {
  private static final Duration PAUSE = Duration.ofMillis(10);

  @Test
  void sleepsForEachWaitAndReturnsTheResultOfTheLastTask() throws InterruptedException {
    PodClock clock = new SystemClock();
    Iterator<PodTask.Next<String>> steps =
        List.<PodTask.Next<String>>of(
                new PodTask.Wait<>(PAUSE),
                new PodTask.Idle<>(PAUSE),
                new PodTask.ContinueWith<>(PodTask.of("done")))
            .iterator();

    assertThat(RealTimeLoop.<String>run(steps::next)).isEqualTo("done");
    assertThat(clock.elapsed()).isGreaterThanOrEqualTo(PAUSE.multipliedBy(2));
  }

  @Test
  void interruptEndsAnEndlessJob() {
    PodTask<String> endless =
        () -> {
          Thread.currentThread().interrupt();
          return new PodTask.Wait<>(Duration.ofDays(1));
        };

    assertThatThrownBy(() -> RealTimeLoop.run(endless)).isInstanceOf(InterruptedException.class);
  }
}
