package io.acko.architecture;

import static io.acko.domain.Clusters.KEY;
import static io.acko.domain.Clusters.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.LiveVersionReader.Read;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileMemory;
import io.acko.application.reconcile.ReconcileRun;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A reconcile records events, then writes the status, then removes annotations. */
class ReconcileOrderTest {
  private static final StepOutcome DONE = new StepOutcome.Done(new ResourceVersion("200"));
  private static final StepOutcome LOST = new StepOutcome.Conflict("modified concurrently");

  private final ReconcilePlanner reconciliation =
      new ReconcilePlanner("1.0.0", CircuitBreakerConfig.DEFAULT);

  /** Returns a cluster with an invalid spec and a force-reconcile annotation. */
  private static ObservedCluster invalidAndForced() {
    JsonObject config = Clusters.config().with("xdr", JsonObject.EMPTY);
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
    return Clusters.bare(
        Clusters.resource(
            spec, 1, ClusterStatus.NONE, Map.of(ForceRetryAnnotation.ANNOTATION, "true")));
  }

  /** Returns the requests of a reconcile in which all steps succeed. */
  private List<IoRequest> calls(ObservedCluster view, StepOutcome published) {

    List<IoRequest> calls = new ArrayList<>();
    Function<IoRequest, IoResponse> io =
        call -> {
          calls.add(call);
          return switch (call) {
            case IoRequest.Observe _ -> new IoResponse.Observed(new ReadResult.Found<>(view));
            case IoRequest.ReadNodes _ -> new IoResponse.NodesRead(new TreeMap<>());
            case IoRequest.RecordEvent _ -> new IoResponse.EventRecorded();
            case IoRequest.DryRunApply _ -> new IoResponse.DryRunCompleted(List.of());
            case IoRequest.VerifyVersions _ ->
                new IoResponse.VersionsRead(new Read(ObservedResourceVersions.of(view)));
            case IoRequest.UpdateStatus _ -> new IoResponse.Executed(published);
            case IoRequest.Write _, IoRequest.SendCommands _ -> new IoResponse.Executed(DONE);
            case IoRequest.ReadAgents _ -> new IoResponse.AgentsRead(Map.of());
            case IoRequest.ReadConfig _,
                IoRequest.CheckSuccessors _,
                IoRequest.ReadSchedulingRoom _ ->
                throw new IllegalStateException();
          };
        };
    new ReconcileRun(KEY, reconciliation, ReconcileMemory.EMPTY, io, () -> NOON).run();
    return calls;
  }

  private static List<Class<?>> kinds(List<IoRequest> calls) {
    return calls.stream().<Class<?>>map(IoRequest::getClass).distinct().toList();
  }

  private static List<ClusterEvent> events(List<IoRequest> calls) {
    return calls.stream()
        .filter(IoRequest.RecordEvent.class::isInstance)
        .map(call -> ((IoRequest.RecordEvent) call).event())
        .toList();
  }

  @Test
  void recordsEventsThenStatusThenRemovesAnnotation() {
    assertThat(kinds(calls(invalidAndForced(), DONE)))
        .isEqualTo(
            List.of(
                IoRequest.Observe.class,
                IoRequest.RecordEvent.class,
                IoRequest.UpdateStatus.class,
                IoRequest.Write.class));
  }

  @Test
  void keepsForceAnnotationUntilStatusIsWritten() {
    assertThat(kinds(calls(invalidAndForced(), LOST))).doesNotContain(IoRequest.Write.class);
  }

  /** After a crash before the status write, the next reconcile sees the same input. */
  @Test
  void repeatsSameEventKeyAfterCrash() {
    List<ClusterEvent> before = events(calls(invalidAndForced(), LOST));
    List<ClusterEvent> after = events(calls(invalidAndForced(), DONE));
    assertThat(before).isNotEmpty().isEqualTo(after);
    assertThat(before.stream().map(ClusterEvent::dedupKey)).doesNotHaveDuplicates();
  }
}
