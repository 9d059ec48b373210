package io.acko.application.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failed readiness gate update must not block the other steps. */
class BestEffortStepsTest {
  private static final StepOutcome FORBIDDEN =
      new StepOutcome.Failed(new Failure.Rejected(FailureReason.FORBIDDEN, "not for you"));

  private static WriteStep.Apply apply(ObjectKind kind) {
    return new WriteStep.Apply(
        new Manifest(new ObjectRef(kind, "demo"), JsonObject.EMPTY), Optional.empty());
  }

  private static WriteStep.SetReadinessGate vouch() {
    return new WriteStep.SetReadinessGate(
        "demo-0-0", true, "AerospikeReady", "", Instant.EPOCH, new Uid("u"));
  }

  @Test
  @Tag("F160")
  void failureIsDeferredAndNotCounted() {
    assertThat(vouch().effectiveOutcome(FORBIDDEN))
        .isInstanceOfSatisfying(
            StepOutcome.Deferred.class,
            postponed -> assertThat(postponed.message()).contains("demo", "not for you"));
  }

  @Test
  void otherOutcomesAreUnchanged() {
    StepOutcome done = new StepOutcome.Done(new ResourceVersion("7"));
    assertThat(vouch().effectiveOutcome(done)).isEqualTo(done);
    assertThat(apply(ObjectKind.SERVICE).effectiveOutcome(FORBIDDEN)).isEqualTo(FORBIDDEN);
  }

  @Test
  void doNotBlockOtherWrites() {
    List<PlannedStep> steps =
        List.of(
            new PlannedStep(apply(ObjectKind.SERVICE), PlannedStep.Role.REQUIRED, List.of()),
            new PlannedStep(apply(ObjectKind.CONFIG_MAP), PlannedStep.Role.REQUIRED, List.of()),
            new PlannedStep(
                apply(ObjectKind.PROMETHEUS_RULE), PlannedStep.Role.MONITORING, List.of()));
    assertThat(
            DryRun.of(
                new ReconcilePlan(steps, List.of(), List.of()),
                Clusters.bare(Clusters.resource(Clusters.spec(3)))))
        .hasSize(2);
  }
}
