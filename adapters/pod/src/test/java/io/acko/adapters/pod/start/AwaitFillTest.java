package io.acko.adapters.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.start.AwaitFill;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs {@link AwaitFill} on the real ports. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class AwaitFillTest extends AwaitFillCases {
  @Override
  Job start(RealPod pod, FillingServer server, Optional<Integer> raised) {
    RealPod.Job<Boolean> task = pod.start(new AwaitFill(pod.ports(), raised));
    return new Job() {
      @Override
      public void awaitReadings(int count) {
        assertThat(task.steps(count)).isEmpty();
      }

      @Override
      public void awaitEnd() {
        assertThat(task.steps(2)).isPresent();
      }
    };
  }
}
