package io.acko.architecture;

import static io.acko.domain.Clusters.KEY;
import static io.acko.domain.Clusters.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.LiveVersionReader.Stored;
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

/** The order within a pass: events, then the status, then what may only follow the status. */
class PassOrderTest {
  private static final StepOutcome DONE = new StepOutcome.Done(new ResourceVersion("200"));
  private static final StepOutcome LOST = new StepOutcome.Conflict("somebody was first");

  private final Reconciler reconciliation = new Reconciler("1.0.0", CircuitBreakerConfig.DEFAULT);

  /** A cluster that can never be reached, whose user asks for a trial all the same. */
  private static ObservedCluster hopelessAndForced() {
    JsonObject config = Clusters.config().with("xdr", JsonObject.EMPTY);
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
    return Clusters.bare(
        Clusters.resource(
            spec, 1, ClusterStatus.NONE, Map.of(ForceRetryAnnotation.ANNOTATION, "true")));
  }

  /** The calls of a pass over a view, every write but the status done. */
  private List<PortRequest> calls(ObservedCluster view, StepOutcome published) {
    ReconcileRun pass = new ReconcileRun(KEY, reconciliation, ReconcileMemory.EMPTY, NOON);
    List<PortRequest> calls = new ArrayList<>();
    for (PortRequest call = pass.next();
        !(call instanceof PortRequest.Finish);
        call = pass.next()) {
      calls.add(call);
      pass.feed(
          switch (call) {
            case PortRequest.Observe _ -> new PortResponse.Sighted(new ReadResult.Found<>(view));
            case PortRequest.Probe _ -> new PortResponse.Probed(new TreeMap<>());
            case PortRequest.Tell _ -> new PortResponse.Told();
            case PortRequest.Rehearse _ -> new PortResponse.Rehearsed(List.of());
            case PortRequest.Recheck _ ->
                new PortResponse.Rechecked(new Stored(ObservedResourceVersions.of(view)));
            case PortRequest.Publish _ -> new PortResponse.Ran(published);
            case PortRequest.Write _, PortRequest.Instruct _ -> new PortResponse.Ran(DONE);
            case PortRequest.Finish _, PortRequest.Consult _ -> throw new IllegalStateException();
          },
          NOON);
    }
    return calls;
  }

  private static List<String> kinds(List<PortRequest> calls) {
    return calls.stream().map(call -> call.getClass().getSimpleName()).distinct().toList();
  }

  private static List<ClusterEvent> told(List<PortRequest> calls) {
    return calls.stream()
        .filter(PortRequest.Tell.class::isInstance)
        .map(call -> ((PortRequest.Tell) call).notice())
        .toList();
  }

  @Test
  void eventsAreToldBeforeTheStatusAndTheForceIsTakenAwayAfterIt() {
    assertThat(kinds(calls(hopelessAndForced(), DONE)))
        .isEqualTo(List.of("Observe", "Tell", "Publish", "Write"));
  }

  @Test
  void theForceStaysWhileItsResultIsNotRecorded() {
    assertThat(kinds(calls(hopelessAndForced(), LOST))).doesNotContain("Write");
  }

  /** What the process after a crash before the status sees is what the first one saw. */
  @Test
  void aPassThatIsRepeatedAfterACrashTellsTheSameEventUnderTheSameName() {
    List<ClusterEvent> before = told(calls(hopelessAndForced(), LOST));
    List<ClusterEvent> after = told(calls(hopelessAndForced(), DONE));
    assertThat(before).isNotEmpty().isEqualTo(after);
    assertThat(before.stream().map(ClusterEvent::once)).doesNotHaveDuplicates();
  }
}
