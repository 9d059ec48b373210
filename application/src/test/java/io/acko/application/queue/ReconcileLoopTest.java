package io.acko.application.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.reconcile.AcceptingWriter;
import io.acko.application.reconcile.FakeCommander;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ResourceVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the loop with a manual clock and executor. */
class ReconcileLoopTest {
  private static final ClusterKey OTHER = new ClusterKey("data", "other");

  private final List<String> calls = new ArrayList<>();
  private final List<Runnable> started = new ArrayList<>();
  private final List<Runnable> polls = new ArrayList<>();
  private final SortedMap<String, Reading<AerospikeNodeInfo>> responses = new TreeMap<>();
  private final List<ClusterKey> keys = new ArrayList<>();
  private Instant now = Clusters.NOON;
  private Optional<Instant> wakeAt = Optional.empty();
  private Runnable wake = () -> {};
  private boolean leading = true;
  private int pods = 3;
  private JsonObject config = Clusters.config();

  private ReconcileLoop loop =
      new ReconcileLoop(
          useCase(ReconcileDelays.DEFAULT),
          execution(),
          () -> now,
          journal(),
          ReconcileDelays.DEFAULT);

  @Test
  void startsReconcileWhenDue() {
    loop.changed(Clusters.KEY);
    assertThat(keys).isEmpty();
    wakeWhenDue();
    assertThat(keys).containsExactly(Clusters.KEY);
  }

  @Test
  void stuckReconcileDoesNotBlockOtherClusters() {
    loop.changed(Clusters.KEY);
    wakeWhenDue();
    loop.changed(OTHER);
    wakeWhenDue();
    assertThat(keys).containsExactly(Clusters.KEY, OTHER);
  }

  @Test
  void requeuesAtRequestedTime() {
    loop.changed(Clusters.KEY);
    wakeWhenDue();
    started.getFirst().run();
    Instant again = wakeAt.orElseThrow();
    assertThat(again).isAfter(now);
    now = again.minusMillis(1);
    wake.run();
    assertThat(keys).hasSize(1);
    wakeWhenDue();
    assertThat(keys).hasSize(2);
  }

  @Test
  void detectsForwardClockJumpWithinOneMinute() {
    config = config.with("xdr", JsonObject.EMPTY); // opens the circuit breaker
    pods = 0; // nothing to poll before the trial
    loop.changed(Clusters.KEY);
    wakeWhenDue();
    started.getFirst().run();
    assertThat(wakeAt).contains(now.plus(WorkQueue.MAX_TIMER));
    now = now.plus(Duration.ofDays(1));
    wake.run();
    assertThat(keys).hasSize(2);
  }

  @Test
  void startsNothingAfterStop() {
    loop.changed(Clusters.KEY);
    loop.stop();
    wakeWhenDue();
    assertThat(keys).isEmpty();
  }

  @Test
  void followerWritesNothing() {
    leading = false;
    loop.changed(Clusters.KEY);
    wakeWhenDue();
    started.getFirst().run();
    config = config.with("xdr", JsonObject.EMPTY); // would cause an event
    now = wakeAt.orElseThrow();
    wake.run();
    started.getLast().run();
    assertThat(started).hasSize(2);
    assertThat(calls).isEmpty();
  }

  @Test
  void leaderWritesObjectsEventsAndStatus() {
    loop.changed(Clusters.KEY);
    wakeWhenDue();
    started.getFirst().run();
    assertThat(calls).startsWith("write").endsWith("publish").contains("event");
  }

  @Test
  void pollIsNotQueuedAgainBeforeItHasRun() {
    config = config.with("xdr", JsonObject.EMPTY); // opens the circuit breaker
    responses.put("demo-0-0", new Reading.Unknown<>("timeout"));
    Duration minute = Duration.ofMinutes(1);
    loop =
        new ReconcileLoop(
            useCase(new ReconcileDelays(minute, minute, minute)),
            execution(),
            () -> now,
            journal(),
            ReconcileDelays.DEFAULT);
    loop.changed(Clusters.KEY);
    wakeWhenDue();
    started.getFirst().run();
    wakeWhenDue();
    wakeWhenDue();
    assertThat(polls).hasSize(1);

    polls.getFirst().run();
    wakeWhenDue();

    assertThat(polls).hasSize(2);
  }

  private void wakeWhenDue() {
    now = wakeAt.filter(at -> at.isAfter(now)).orElse(now);
    wake.run();
  }

  private ReconcileExecutor execution() {
    return new ReconcileExecutor() {
      @Override
      public void start(ClusterKey key, Runnable work) {
        keys.add(key);
        started.add(work);
      }

      @Override
      public void poll(ClusterKey key, Runnable poll) {
        polls.add(poll);
        start(key, poll);
      }

      @Override
      public void wakeAt(Instant at, Runnable what) {
        wakeAt = Optional.of(at);
        wake = what;
      }
    };
  }

  private ReconcileCluster useCase(ReconcileDelays delays) {
    StepOutcome done = new StepOutcome.Done(new ResourceVersion("200"));
    return new ReconcileCluster(
        new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT, delays),
        _ ->
            new ReadResult.Found<>(
                Clusters.withPods(Clusters.bare(Clusters.resource(spec())), pods, pods)),
        (_, _) -> UnwatchedResources.NOT_QUERIED,
        (_, _) -> new LiveVersionReader.Read(ObservedResourceVersions.NONE),
        (_, _) -> responses,
        new FakeCommander(),
        new AcceptingWriter(
            () -> {
              calls.add("write");
              return done;
            }),
        (_, _, _) -> {
          calls.add("publish");
          return done;
        },
        (_, _) -> calls.add("event"),
        () -> leading,
        () -> now);
  }

  private ClusterSpec spec() {
    return ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
  }

  private static ReconcileListener journal() {
    return new ReconcileListener() {
      @Override
      public void onReconciled(ReconcileReport report) {
        assertThat(report.took()).isEqualTo(Duration.ZERO);
      }

      @Override
      public void onRemoved(ClusterKey key) {}
    };
  }
}
