package io.acko.bootstrap.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ConcurrentReconcilesTest {
  private static final ClusterKey KEY = new ClusterKey("data", "demo");
  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.parse("2026-06-01T12:00:00Z"));

  @Test
  void runsReconcilesConcurrently() {
    try (VirtualThreadReconcileExecutor execution =
        execution(Duration.ofMinutes(5), Duration.ofSeconds(5))) {
      CountDownLatch both = new CountDownLatch(2);
      Runnable meets =
          () -> {
            both.countDown();
            waitFor(both);
          };
      execution.start(KEY, meets);
      execution.start(new ClusterKey("data", "other"), meets);
      await().until(() -> both.getCount() == 0 && execution.runningCount() == 0);
    }
  }

  @Test
  void wakesOnlyAfterClockAdvances() throws InterruptedException {
    try (VirtualThreadReconcileExecutor execution =
        execution(Duration.ofMinutes(5), Duration.ofSeconds(1))) {
      AtomicInteger woken = new AtomicInteger();
      execution.wakeAt(now.get().plusSeconds(1800), woken::incrementAndGet);
      Thread.sleep(400);
      assertThat(woken).hasValue(0);
      now.updateAndGet(time -> time.plusSeconds(1801));
      await().untilAsserted(() -> assertThat(woken).hasValue(1));
    }
  }

  @Test
  void interruptsOverdueReconcile() {
    try (VirtualThreadReconcileExecutor execution =
        execution(Duration.ofMillis(200), Duration.ofSeconds(1))) {
      AtomicBoolean interrupted = new AtomicBoolean();
      execution.start(KEY, () -> interrupted.set(!waitFor(new CountDownLatch(1))));
      await().untilTrue(interrupted);
    }
  }

  @Test
  void closeWaitsForRunningReconciles() {
    AtomicBoolean ended = new AtomicBoolean();
    try (VirtualThreadReconcileExecutor execution =
        execution(Duration.ofMinutes(5), Duration.ofSeconds(5))) {
      execution.start(
          KEY,
          () -> {
            pause(Duration.ofMillis(500));
            ended.set(true);
          });
    }
    assertThat(ended).isTrue();
  }

  private VirtualThreadReconcileExecutor execution(Duration reconcileTimeout, Duration drain) {
    return new VirtualThreadReconcileExecutor(now::get, () -> false, reconcileTimeout, drain);
  }

  private static boolean waitFor(CountDownLatch latch) {
    try {
      latch.await();
      return true;
    } catch (InterruptedException reported) {
      return false;
    }
  }

  private static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException reported) {
      Thread.currentThread().interrupt();
    }
  }
}
