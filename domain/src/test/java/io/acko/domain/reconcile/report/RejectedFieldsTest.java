package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clusters are new, so no earlier spec shows which field is at fault. */
class RejectedFieldsTest {
  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tolerations: [{key: a}, {effect: NoSchedule}] | spec.template.spec.tolerations[1].operator: Invalid value: "" | set spec.podSpec.tolerations[1].operator
          sidecars: [{name: a, image: a, ports: [{}]}] | spec.containers[1].ports[0].containerPort: Required value | set spec.podSpec.sidecars[0].ports[0].containerPort
          sidecars: [{name: a, image: a, prots: []}] | failed to create typed patch object: .spec.template.spec.containers[name="a"].prots: field not declared in schema | correct or remove spec.podSpec.sidecars[0].prots
          securityContext: {fsGroup: -1} | spec.template.spec.securityContext.fsGroup: Invalid value: -1 | correct or remove spec.podSpec.securityContext.fsGroup
          """)
  void theAdviceNamesTheFieldOfTheSpec(String podSpec, String error, String action) {
    JsonObject spec = Clusters.specDocument(3).with("podSpec", Doc.of("{" + podSpec + "}"));
    ReconcilePlanner planner = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    ReconcileDecision decision =
        planner.plan(Clusters.bare(Clusters.resource(ClusterSpec.read(spec))), Clusters.NOON);
    Failure failure = new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, error);
    List<StepOutcome> outcomes =
        decision.plan().steps().stream()
            .<StepOutcome>map(
                step ->
                    step.target().kind() == ObjectKind.STATEFUL_SET
                        ? new StepOutcome.Failed(failure)
                        : new StepOutcome.Unchanged())
            .toList();

    ClusterStatus status =
        planner.complete(decision, outcomes, Clusters.NOON).status().orElseThrow();

    assertThat(status.problem(Reason.PERMANENT_ERROR).orElseThrow().advice().action())
        .isEqualTo(action);
  }
}
