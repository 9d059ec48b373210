package io.acko.bootstrap.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.domain.spec.ClusterKey;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAccumulator;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class VirtualThreadReconcileExecutorTest {
  private static final ClusterKey SLOW = new ClusterKey("data", "slow");
  private static final ClusterKey QUICK = new ClusterKey("data", "quick");
  private static final Duration LONG = Duration.ofMinutes(5);

  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.parse("2026-06-01T12:00:00Z"));
  private final AtomicBoolean requestsWait = new AtomicBoolean();

  @Test
  void waitingApiRequestsDelayReconcilesButNotPolls() throws InterruptedException {
    CountDownLatch polled = new CountDownLatch(1);
    try (VirtualThreadReconcileExecutor execution = execution(LONG, Duration.ZERO)) {
      requestsWait.set(true);

      execution.poll(QUICK, polled::countDown);

      assertThat(polled.await(20, TimeUnit.SECONDS)).isTrue();
      await().until(() -> execution.runningCount() == 0);
      assertThat(execution.isSaturated()).isTrue();
    }
  }

  @Test
  void interruptsOverdueReconcile() throws InterruptedException {
    CountDownLatch interrupted = new CountDownLatch(1);
    try (VirtualThreadReconcileExecutor execution =
        execution(Duration.ofMillis(200), Duration.ZERO)) {
      execution.start(SLOW, () -> sleepUntilInterrupted(interrupted));

      assertThat(interrupted.await(20, TimeUnit.SECONDS)).isTrue();
      await().until(() -> execution.runningCount() == 0);
    }
  }

  @Test
  void slowReconcileDoesNotBlockOthers() throws InterruptedException {
    CountDownLatch quick = new CountDownLatch(1);
    try (VirtualThreadReconcileExecutor execution = execution(LONG, Duration.ZERO)) {
      for (int i = 0; i < 100; i++) {
        execution.start(
            new ClusterKey("data", "slow-" + i),
            () -> sleepUntilInterrupted(new CountDownLatch(1)));
      }
      now.updateAndGet(time -> time.plus(LONG));
      await().until(() -> !execution.isSaturated());
      execution.start(QUICK, quick::countDown);

      assertThat(quick.await(20, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void firstReconcileAfterStartRunsAlone() {
    try (VirtualThreadReconcileExecutor execution = execution(LONG, Duration.ZERO)) {
      execution.start(SLOW, () -> sleepUntilInterrupted(new CountDownLatch(1)));

      assertThat(execution.isSaturated()).isTrue();
    }
  }

  @Test
  void burstOfPollsDoesNotQueueUpForTheCpu() throws InterruptedException {
    int tasks = 100 * Runtime.getRuntime().availableProcessors();
    VirtualThreadSchedulerMXBean scheduler =
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    LongAccumulator longestQueue = new LongAccumulator(Math::max, 0);
    CountDownLatch done = new CountDownLatch(tasks);
    try (VirtualThreadReconcileExecutor execution = execution(LONG, Duration.ZERO)) {
      for (int i = 0; i < tasks; i++) {
        execution.poll(
            QUICK,
            () -> {
              long end = System.nanoTime() + Duration.ofMillis(3).toNanos();
              while (System.nanoTime() - end < 0) {
                longestQueue.accumulate(scheduler.getQueuedVirtualThreadCount());
              }
              done.countDown();
            });
      }

      assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
      assertThat(longestQueue.get()).isLessThan(tasks / 2);
    }
  }

  @Test
  void wakesQueueAfterClockJumps() {
    AtomicBoolean woken = new AtomicBoolean();
    try (VirtualThreadReconcileExecutor execution = execution(LONG, Duration.ZERO)) {
      execution.wakeAt(now.get().plus(LONG), () -> woken.set(true));
      await().during(Duration.ofMillis(500)).until(() -> !woken.get());

      now.updateAndGet(time -> time.plus(LONG));

      await().until(woken::get);
    }
  }

  @Test
  void reportsTimerStoppedByError() {
    try (VirtualThreadReconcileExecutor execution = execution(LONG, Duration.ZERO)) {
      assertThat(execution.isAlive()).isTrue();

      execution.wakeAt(
          now.get(),
          () -> {
            throw new StackOverflowError("simulated");
          });

      await().dontCatchUncaughtExceptions().until(() -> !execution.isAlive());
    }
  }

  @Test
  void closeWaitsForRunningReconciles() {
    AtomicBoolean ended = new AtomicBoolean();
    try (VirtualThreadReconcileExecutor execution = execution(LONG, Duration.ofSeconds(20))) {
      execution.start(
          SLOW,
          () -> {
            sleep(Duration.ofMillis(500));
            ended.set(true);
          });
    }
    assertThat(ended).isTrue();
  }

  @Test
  void closeInterruptsReconcileAfterGracePeriod() throws InterruptedException {
    CountDownLatch interrupted = new CountDownLatch(1);
    try (VirtualThreadReconcileExecutor execution = execution(LONG, Duration.ofMillis(200))) {
      execution.start(SLOW, () -> sleepUntilInterrupted(interrupted));
    }
    assertThat(interrupted.await(20, TimeUnit.SECONDS)).isTrue();
  }

  private VirtualThreadReconcileExecutor execution(Duration reconcileTimeout, Duration drainTime) {
    return new VirtualThreadReconcileExecutor(
        now::get, requestsWait::get, reconcileTimeout, drainTime);
  }

  private static void sleepUntilInterrupted(CountDownLatch interrupted) {
    try {
      Thread.sleep(LONG);
    } catch (InterruptedException stopped) {
      interrupted.countDown();
    }
  }

  private static void sleep(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
