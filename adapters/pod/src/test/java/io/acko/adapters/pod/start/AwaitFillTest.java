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
  private RealPod.Job<Boolean> job;

  @Override
  void start(RealPod pod, Optional<Integer> raised) {
    job = pod.start(new AwaitFill(pod.ports(), raised));
  }

  @Override
  void awaitReadings(FillingServer server, int count) {
    assertThat(job.steps(count)).isEmpty();
  }

  @Override
  void awaitEnd() {
    assertThat(job.steps(2)).isPresent();
  }
}
