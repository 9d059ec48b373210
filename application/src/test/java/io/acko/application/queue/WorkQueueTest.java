package io.acko.application.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.runtime.ReconcileExecutor.WorkQueueState;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.plan.Requeue;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WorkQueueTest {
  private static final Duration SPACING = ReconcileDelays.DEFAULT.pollInterval();
  private static final Instant T0 = Instant.parse("2026-06-01T12:00:00Z");
  private static final ClusterKey A = new ClusterKey("data", "a");
  private static final ClusterKey B = new ClusterKey("data", "b");
  private final WorkQueue<ClusterKey> queue = new WorkQueue<>(SPACING);

  @Test
  void coalescesChanges() {
    for (int i = 0; i < 100; i++) {
      queue.changed(A, T0);
    }
    Instant due = T0.plus(WorkQueue.DEBOUNCE);
    assertThat(queue.take(T0)).isEmpty();
    assertThat(queue.take(due)).contains(A);
    assertThat(queue.take(due)).isEmpty();
  }

  @Test
  void requeuesClusterThatChangedWhileRunning() {
    queue.changed(A, T0);
    Instant due = T0.plus(WorkQueue.DEBOUNCE);
    queue.take(due);
    queue.changed(A, due);
    assertThat(queue.take(due.plusSeconds(60))).isEmpty();
    queue.finished(A, Requeue.ON_CHANGE, due.plusSeconds(60));
    assertThat(queue.take(due.plusSeconds(61))).contains(A);
  }

  @Test
  void spacesReconcilesPerCluster() {
    queue.changed(A, T0);
    Instant began = T0.plus(WorkQueue.DEBOUNCE);
    queue.take(began);
    queue.finished(A, Requeue.ON_CHANGE, began);
    queue.changed(A, began);
    queue.changed(B, began);
    Instant soon = began.plus(WorkQueue.DEBOUNCE);
    assertThat(queue.take(soon)).contains(B);
    assertThat(queue.take(soon)).isEmpty();
    assertThat(queue.take(began.plus(SPACING))).contains(A);
  }

  @Test
  void pollDoesNotDelayTheNextChange() {
    queue.enqueueNow(A, T0);
    queue.take(T0);
    Instant poll = T0.plus(SPACING);
    queue.finished(A, Requeue.at(poll), T0);
    queue.take(poll);
    queue.finished(A, Requeue.ON_CHANGE, poll);

    queue.changed(A, poll);

    assertThat(queue.nextDue()).contains(poll.plus(WorkQueue.DEBOUNCE));
  }

  @Test
  @Tag("B084")
  @Tag("B166")
  void changeOverridesLaterRequeue() {
    queue.changed(A, T0);
    queue.take(T0.plusSeconds(1));
    queue.finished(A, Requeue.at(T0.plusSeconds(600)), T0.plusSeconds(2));
    assertThat(queue.nextDue()).contains(T0.plusSeconds(600));
    queue.changed(A, T0.plusSeconds(30));
    assertThat(queue.take(T0.plusSeconds(31))).contains(A);
  }

  @Test
  void preservesDelaysWhenClockIsSetBack() {
    queue.changed(A, T0);
    Instant began = T0.plus(WorkQueue.DEBOUNCE);
    queue.take(began);
    queue.finished(A, Requeue.at(began.plusSeconds(60)), began);
    Instant yesterday = began.minus(Duration.ofDays(1));
    assertThat(queue.take(yesterday)).isEmpty();
    assertThat(queue.nextDue()).contains(yesterday.plusSeconds(60));
    queue.changed(A, yesterday);
    assertThat(queue.take(yesterday.plus(SPACING))).contains(A);
  }

  @Test
  @Tag("B156")
  void reportsOverdueAndRunningReconciles() {
    assertThat(queue.state(T0))
        .isEqualTo(new WorkQueueState(0, 0, 0, Duration.ZERO, Duration.ZERO));
    queue.changed(A, T0);
    queue.changed(B, T0);
    assertThat(queue.state(T0).waiting()).isZero();
    Instant due = T0.plus(WorkQueue.DEBOUNCE);
    queue.take(due);
    assertThat(queue.state(due.plusSeconds(7)))
        .isEqualTo(new WorkQueueState(2, 1, 1, Duration.ofSeconds(7), Duration.ofSeconds(7)));
  }

  @Test
  void forgetsOnlyIdleClusters() {
    queue.changed(A, T0);
    queue.forget(A);
    assertThat(queue.state(Instant.MAX).clusters()).isEqualTo(1);
    queue.take(T0.plusSeconds(1));
    queue.finished(A, Requeue.ON_CHANGE, T0.plusSeconds(1));
    queue.forget(A);
    assertThat(queue.state(Instant.MAX).clusters()).isZero();
  }

  /** In any call order, a cluster has at most one running reconcile and no change is lost. */
  @RepeatedTest(100)
  @Tag("B084")
  void losesNoChange(RepetitionInfo repetition) {
    Random random = new Random(repetition.getCurrentRepetition());
    Map<ClusterKey, Boolean> running = new TreeMap<>();
    Map<ClusterKey, Instant> unserved = new TreeMap<>();
    Instant now = T0;
    for (int i = 0; i < 2000; i++) {
      now = now.plusMillis(random.nextInt(200));
      ClusterKey key = new ClusterKey("n", "c" + random.nextInt(5));
      switch (random.nextInt(3)) {
        case 0 -> {
          queue.changed(key, now);
          unserved.putIfAbsent(key, now);
        }
        case 1 -> {
          Optional<ClusterKey> taken = queue.take(now);
          taken.ifPresent(k -> assertThat(running.put(k, true)).isNotEqualTo(true));
          taken.ifPresent(unserved::remove);
        }
        default -> {
          if (Boolean.TRUE.equals(running.get(key))) {
            running.put(key, false);
            queue.finished(key, Requeue.ON_CHANGE, now);
          }
        }
      }
    }
    for (ClusterKey key : running.keySet()) {
      queue.finished(key, Requeue.ON_CHANGE, now);
    }
    Instant later = now.plusSeconds(5);
    Optional<ClusterKey> next = queue.take(later);
    while (next.isPresent()) {
      unserved.remove(next.get());
      next = queue.take(later);
    }
    assertThat(unserved).isEmpty();
  }
}
