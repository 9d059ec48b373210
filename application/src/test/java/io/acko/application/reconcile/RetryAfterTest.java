package io.acko.application.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.LiveVersionReader.Read;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Retry-After is honoured even if it cannot be stored in the status. */
class RetryAfterTest {
  private static final Duration ASKED = Duration.ofMinutes(7);
  private final ReconcilePlanner reconciliation =
      new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
  private final List<Class<?>> asked = new ArrayList<>();
  private final ObservedCluster view = Clusters.bare(Clusters.resource(Clusters.spec(3)));
  private StepOutcome written = throttled(ASKED);
  private StepOutcome published = new StepOutcome.Unchanged();
  private ReconcileMemory memory = ReconcileMemory.EMPTY;
  private Instant at = Clusters.NOON;

  @Test
  void writesNothingBeforeDeadline() {
    assertThat(reconcileRun(view)).contains(at.plus(ASKED));
    Instant until = at.plus(ASKED);
    at = until.minusMillis(1);

    assertThat(reconcileRun(view)).contains(until);
    assertThat(asked).doesNotContain(IoRequest.Write.class, IoRequest.DryRunApply.class);
  }

  @Test
  void resumesAfterDeadline() {
    reconcileRun(view);
    at = at.plus(ASKED);
    written = done();
    published = done();
    reconcileRun(view);

    assertThat(asked).contains(IoRequest.Write.class, IoRequest.UpdateStatus.class);
    assertThat(memory.retries().awaitsStatus()).isFalse();
  }

  /** Otherwise a clock that was briefly a day ahead would cause a wait of one day. */
  @Test
  void backwardClockJumpEndsWait() {
    reconcileRun(view);
    at = at.minus(Duration.ofDays(1));
    reconcileRun(view);

    assertThat(asked).contains(IoRequest.Write.class);
  }

  @Test
  void userEditEndsWait() {
    reconcileRun(view);
    at = at.plusSeconds(1);
    reconcileRun(view.withResource(as(2, "101")));

    assertThat(asked).contains(IoRequest.Write.class);
  }

  @Test
  void ownMetadataPatchDoesNotEndWait() {
    reconcileRun(view);
    at = at.plusSeconds(10);
    reconcileRun(view.withResource(as(1, "101")));

    assertThat(asked).doesNotContain(IoRequest.Write.class, IoRequest.DryRunApply.class);
  }

  @Test
  void remembersDeadlineAfterStatusConflict() {
    published = new StepOutcome.Conflict("409");
    reconcileRun(view);
    at = at.plusSeconds(10);
    reconcileRun(view);

    assertThat(asked).doesNotContain(IoRequest.Write.class, IoRequest.DryRunApply.class);
  }

  @Test
  void honoursRetryAfterOfStatusWrite() {
    written = unreachable();
    published = throttled(ASKED);

    assertThat(reconcileRun(view)).contains(at.plus(ASKED));
  }

  @Test
  void aThrottledWriteDoesNotDelayTheWholeReconcile() {
    published = done();
    reconcileRun(view);

    assertThat(memory.retries().awaitsStatus()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void honoursRetryAfterOfAnnotationRemoval(boolean cameOff) {
    Map<String, String> force = Map.of(ForceRetryAnnotation.ANNOTATION, "true");
    ObservedCluster there = Clusters.after(view, reconciliation.plan(view, at).plan().steps());
    ObservedCluster forced =
        there.withResource(Clusters.resource(Clusters.spec(3), 1, ClusterStatus.NONE, force));
    published = new StepOutcome.Unchanged();
    Instant until = at.plus(ASKED);
    reconcileRun(forced);
    assertThat(asked)
        .containsOnlyOnce(IoRequest.Write.class)
        .endsWith(IoRequest.UpdateStatus.class, IoRequest.Write.class);
    at = until.minusMillis(1);

    assertThat(reconcileRun(cameOff ? there : forced)).contains(until);
    assertThat(asked).containsExactly(IoRequest.Observe.class);
  }

  @ParameterizedTest
  @CsvSource({"PT24H, PT1H", "PT1H, PT1H", "PT59M, PT59M"})
  void capsRetryAfterAtOneHour(Duration request, Duration granted) {
    written = throttled(request);

    assertThat(reconcileRun(view)).contains(at.plus(granted));
  }

  private ClusterResource as(long generation, String version) {
    ClusterResource resource = view.resource();
    return new ClusterResource(
        resource.key(),
        resource.uid(),
        new ResourceVersion(version),
        generation,
        resource.deleting(),
        resource.finalizers(),
        resource.annotations(),
        resource.spec(),
        resource.status());
  }

  private static StepOutcome throttled(Duration wait) {
    return new StepOutcome.Failed(new Failure.Throttled("busy", Optional.of(wait)));
  }

  private static StepOutcome unreachable() {
    return new StepOutcome.Failed(new Failure.NoResponse(FailureReason.UNREACHABLE, "down"));
  }

  private static StepOutcome done() {
    return new StepOutcome.Done(new ResourceVersion("200"));
  }

  /** Runs one reconcile and returns the requeue time. */
  private Optional<Instant> reconcileRun(ObservedCluster seen) {
    asked.clear();
    Function<IoRequest, IoResponse> io =
        call -> {
          asked.add(call.getClass());
          return switch (call) {
            case IoRequest.Observe _ -> new IoResponse.Observed(new ReadResult.Found<>(seen));
            case IoRequest.ReadSchedulingRoom _ -> throw new AssertionError("no room is lacking");
            case IoRequest.CheckSuccessors _ -> throw new AssertionError("no pod is restarted");
            case IoRequest.DryRunApply _ -> new IoResponse.DryRunCompleted(List.of());
            case IoRequest.VerifyVersions _ ->
                new IoResponse.VersionsRead(new Read(ObservedResourceVersions.of(seen)));
            case IoRequest.Write _ -> new IoResponse.Executed(written);
            case IoRequest.RecordEvent _ -> new IoResponse.EventRecorded();
            case IoRequest.UpdateStatus _ -> new IoResponse.Executed(published);
            case IoRequest.ReadNodes _,
                IoRequest.ReadAgents _,
                IoRequest.ReadConfig _,
                IoRequest.SendCommands _ ->
                throw new IllegalStateException(call.toString());
          };
        };
    ReconcileRunResult end =
        new ReconcileRun(Clusters.KEY, reconciliation, memory, io, () -> at).run();
    memory = end.memory();
    return end.requeue().at();
  }
}
