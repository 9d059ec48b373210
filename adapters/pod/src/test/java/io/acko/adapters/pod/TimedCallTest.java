package io.acko.adapters.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TimedCallTest {
  private final CompletableFuture<String> late = new CompletableFuture<>();

  @Test
  void returnsAResultThatIsInTime() {
    assertThat(TimedCall.run(() -> "lock", Duration.ofMinutes(1), "none", late::complete))
        .isEqualTo("lock");
    assertThat(late).isNotDone();
  }

  @Test
  void givesUpOnACallThatHangsAndHandsOverItsLateResult() {
    CompletableFuture<String> call = new CompletableFuture<>();

    assertThat(TimedCall.run(call::join, Duration.ofMillis(10), "none", late::complete))
        .isEqualTo("none");

    call.complete("lock");
    assertThat(late.join()).isEqualTo("lock");
  }
}
