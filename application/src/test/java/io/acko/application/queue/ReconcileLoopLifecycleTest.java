package io.acko.application.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.reconcile.AcceptingWriter;
import io.acko.application.reconcile.FakeCommander;
import io.acko.application.reconcile.ReconcileMemory;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ResourceVersion;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the loop with a manually driven executor. */
class ReconcileLoopLifecycleTest implements ReconcileExecutor, ReconcileListener {
  private final Deque<Runnable> started = new ArrayDeque<>();
  private final List<ReconcileReport> reports = new ArrayList<>();
  private final List<ClusterKey> gone = new ArrayList<>();
  private Optional<Runnable> wake = Optional.empty();
  private Optional<Instant> alarm = Optional.empty();
  private Instant now = Clusters.NOON;
  private boolean leads = true;
  private boolean saturated;
  private int writes;
  private ClusterObserver observer =
      _ -> new ReadResult.Found<>(Clusters.bare(Clusters.resource(Clusters.spec(3))));
  private final ReconcileLoop loop = loop();

  @Test
  void coalescesChangesIntoOneReconcile() {
    loop.changed(Clusters.KEY);
    loop.changed(Clusters.KEY);
    assertThat(started).isEmpty();
    forward();
    assertThat(started).hasSize(1);
  }

  @Test
  void dueClusterStaysInTheQueueWhileTheExecutorIsSaturated() {
    saturated = true;
    loop.changed(Clusters.KEY);
    forward();
    forward();
    assertThat(started).isEmpty();
    assertThat(loop.queueState().overdue()).isEqualTo(WorkQueue.SATURATED_RETRY);

    saturated = false;
    forward();
    assertThat(started).hasSize(1);
  }

  @Test
  void writesNothingAfterLosingLeadership() {
    leads = false;
    loop.changed(Clusters.KEY);
    forward();
    started.remove().run();
    assertThat(writes).isZero();
    assertThat(reports).hasSize(1);
  }

  @Test
  void requeuesAfterException() {
    observer =
        _ -> {
          throw new IllegalStateException("a bug");
        };
    loop.changed(Clusters.KEY);
    forward();
    started.remove().run();
    assertThat(reports.getFirst().earlyEndReason()).contains("bug");
    assertThat(alarm).isPresent();
    now = alarm.orElseThrow();
    wake.orElseThrow().run();
    assertThat(started).hasSize(1);
  }

  @Test
  void forgetsDeletedCluster() {
    observer = _ -> new ReadResult.NotFound<>();
    loop.changed(Clusters.KEY);
    forward();
    started.remove().run();
    assertThat(gone).containsExactly(Clusters.KEY);
    assertThat(loop.memoryOf(Clusters.KEY)).isEqualTo(ReconcileMemory.EMPTY);
  }

  @Test
  void startsNothingAfterStop() {
    loop.changed(Clusters.KEY);
    loop.stop();
    forward();
    assertThat(started).isEmpty();
  }

  @Test
  void carriesStateToNextReconcile() {
    loop.changed(Clusters.KEY);
    forward();
    started.remove().run();
    assertThat(loop.memoryOf(Clusters.KEY).guard().written()).isNotEmpty();
  }

  private void forward() {
    now = alarm.orElseThrow();
    wake.orElseThrow().run();
  }

  private ReconcileLoop loop() {
    ResourceWriter writer =
        new AcceptingWriter(
            () -> {
              writes++;
              return new StepOutcome.Done(new ResourceVersion("500"));
            });
    StatusWriter statusWriter =
        (_, _, _) -> {
          writes++;
          return new StepOutcome.Done(new ResourceVersion("501"));
        };
    return new ReconcileLoop(
        new ReconcileCluster(
            new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT),
            key -> observer.observe(key),
            (_, _) -> UnwatchedResources.NOT_QUERIED,
            (_, _) -> new LiveVersionReader.Read(ObservedResourceVersions.NONE),
            (_, _) -> new TreeMap<>(),
            new FakeCommander(),
            writer,
            statusWriter,
            (_, _) -> writes++,
            () -> leads,
            () -> now),
        this,
        () -> now,
        this,
        ReconcileDelays.DEFAULT);
  }

  @Override
  public void start(ClusterKey key, Runnable reconcileRun) {
    started.add(reconcileRun);
  }

  @Override
  public boolean isSaturated() {
    return saturated;
  }

  @Override
  public void wakeAt(Instant at, Runnable toWake) {
    alarm = Optional.of(at);
    wake = Optional.of(toWake);
  }

  @Override
  public void onReconciled(ReconcileReport report) {
    reports.add(report);
  }

  @Override
  public void onRemoved(ClusterKey key) {
    gone.add(key);
  }
}
