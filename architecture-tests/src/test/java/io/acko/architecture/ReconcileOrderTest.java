package io.acko.architecture;

import static io.acko.domain.Clusters.KEY;
import static io.acko.domain.Clusters.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.LiveVersionReader.Read;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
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
import io.acko.domain.reconcile.Reconciler;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A reconcile records events, then writes the status, then removes annotations. */
class ReconcileOrderTest {
  private static final StepOutcome DONE = new StepOutcome.Done(new ResourceVersion("200"));
  private static final StepOutcome LOST = new StepOutcome.Conflict("modified concurrently");

  private final Reconciler reconciliation = new Reconciler("1.0.0", CircuitBreakerConfig.DEFAULT);

  /** Returns a cluster with an invalid spec and a force-reconcile annotation. */
  private static ObservedCluster invalidAndForced() {
    JsonObject config = Clusters.config().with("xdr", JsonObject.EMPTY);
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
    return Clusters.bare(
        Clusters.resource(
            spec, 1, ClusterStatus.NONE, Map.of(ForceRetryAnnotation.ANNOTATION, "true")));
  }

  /** Returns the requests of a reconcile in which all steps succeed. */
  private List<PortRequest> calls(ObservedCluster view, StepOutcome published) {
    ReconcileRun reconcileRun = new ReconcileRun(KEY, reconciliation, ReconcileMemory.EMPTY, NOON);
    List<PortRequest> calls = new ArrayList<>();
    for (PortRequest call = reconcileRun.next();
        !(call instanceof PortRequest.Finish);
        call = reconcileRun.next()) {
      calls.add(call);
      reconcileRun.feed(
          switch (call) {
            case PortRequest.Observe _ -> new PortResponse.Observed(new ReadResult.Found<>(view));
            case PortRequest.ReadNodes _ -> new PortResponse.NodesRead(new TreeMap<>());
            case PortRequest.RecordEvent _ -> new PortResponse.EventRecorded();
            case PortRequest.DryRunApply _ -> new PortResponse.DryRunCompleted(List.of());
            case PortRequest.VerifyVersions _ ->
                new PortResponse.VersionsRead(new Read(ObservedResourceVersions.of(view)));
            case PortRequest.UpdateStatus _ -> new PortResponse.Executed(published);
            case PortRequest.Write _, PortRequest.SendCommands _ -> new PortResponse.Executed(DONE);
            case PortRequest.Finish _, PortRequest.ReadConfig _ ->
                throw new IllegalStateException();
          },
          NOON);
    }
    return calls;
  }

  private static List<Class<?>> kinds(List<PortRequest> calls) {
    return calls.stream().<Class<?>>map(PortRequest::getClass).distinct().toList();
  }

  private static List<ClusterEvent> events(List<PortRequest> calls) {
    return calls.stream()
        .filter(PortRequest.RecordEvent.class::isInstance)
        .map(call -> ((PortRequest.RecordEvent) call).event())
        .toList();
  }

  @Test
  void recordsEventsThenStatusThenRemovesAnnotation() {
    assertThat(kinds(calls(invalidAndForced(), DONE)))
        .isEqualTo(
            List.of(
                PortRequest.Observe.class,
                PortRequest.RecordEvent.class,
                PortRequest.UpdateStatus.class,
                PortRequest.Write.class));
  }

  @Test
  void keepsForceAnnotationUntilStatusIsWritten() {
    assertThat(kinds(calls(invalidAndForced(), LOST))).doesNotContain(PortRequest.Write.class);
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
