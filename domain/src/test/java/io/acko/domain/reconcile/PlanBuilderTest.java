package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanBuilderTest {
  private static final WriteStep SERVICE = apply(ObjectKind.SERVICE);
  private static final WriteStep CONFIG_MAP = apply(ObjectKind.CONFIG_MAP);
  private static final WriteStep PDB = apply(ObjectKind.POD_DISRUPTION_BUDGET);
  private static final WriteStep BEST_EFFORT =
      new WriteStep.SetReadinessGate(
          "demo-0-0", true, "AerospikeReady", "", Clusters.NOON, new Uid("u"));
  private static final Optional<PersistedOperatorState> STATE =
      Optional.of(PersistedOperatorState.EMPTY);
  private static final PolicyResult EXCLUSIVE = new PolicyResult.Apply(List.of(PDB), STATE, STATE);
  private static final Failure FAILURE = new Failure.Unexpected("failed");

  @Test
  void anInvalidSpecLeavesOnlyProtectiveSteps() {
    PlanBuilder results =
        evaluate(
            policy(new PolicyResult.Fail(FAILURE)),
            policy(act(SERVICE)),
            policy(waitFor(Reason.PAUSED)),
            protective(act(PDB)));

    assertThat(results.failure()).contains(FAILURE);
    assertThat(results.waits()).isEmpty();
    assertThat(results.plan().steps()).containsExactly(PDB);
  }

  @Test
  void aWaitLeavesOnlyProtectiveSteps() {
    PlanBuilder results =
        evaluate(
            policy(act(SERVICE)),
            policy(waitFor(Reason.STALE_PVC)),
            policy(act(CONFIG_MAP)),
            protective(act(PDB)),
            policy(waitFor(Reason.RESUMING)));

    assertThat(results.plan().steps()).containsExactly(SERVICE, PDB);
    assertThat(results.waits())
        .extracting(WaitReason::reason)
        .containsExactly(Reason.STALE_PVC, Reason.RESUMING);
  }

  @Test
  void aFailedStepSkipsOnlyThePoliciesThatDependOnIt() {
    ReconcilePlan plan =
        evaluate(
                policy(act(CONFIG_MAP)),
                policy(act(SERVICE), Dependency.CONFIG_MAP),
                policy(act(PDB)))
            .plan();
    StepOutcome failed = new StepOutcome.Failed(FAILURE);
    StepOutcome done = new StepOutcome.Unchanged();

    assertThat(plan.next(List.of(done))).contains(SERVICE);
    assertThat(plan.next(List.of(failed))).contains(PDB);
    assertThat(plan.next(List.of(failed, done))).isEmpty();
    assertThat(plan.inRunOrder(List.of(failed, done))).containsExactly(CONFIG_MAP, PDB, SERVICE);
  }

  @Test
  void aFailedBestEffortStepBlocksNothing() {
    ReconcilePlan plan = evaluate(policy(act(BEST_EFFORT)), policy(act(SERVICE))).plan();

    assertThat(plan.next(List.of(new StepOutcome.Failed(FAILURE)))).contains(SERVICE);
  }

  @Test
  void aStateChangeEndsThePlan() {
    PlanBuilder results =
        evaluate(policy(act(BEST_EFFORT)), policy(EXCLUSIVE), policy(act(SERVICE)));

    assertThat(results.plan().steps()).containsExactly(BEST_EFFORT, PDB);
    assertThat(results.stateAlways()).isEqualTo(STATE);
    assertThat(results.stateOnSuccess()).isEqualTo(STATE);
  }

  @Test
  void aStateChangeIsDeferredAfterRequiredSteps() {
    PlanBuilder results =
        evaluate(policy(act(SERVICE)), policy(EXCLUSIVE), policy(act(CONFIG_MAP)));

    assertThat(results.plan().steps()).containsExactly(SERVICE);
    assertThat(results.stateAlways()).isEmpty();
    assertThat(results.stateOnSuccess()).isEmpty();
  }

  @Test
  void onlyTheFirstWaitPersistsStateAndOnlyWithoutRequiredSteps() {
    Policy persisting =
        policy(
            new PolicyResult.Wait(
                new WaitReason(Reason.CONFIRMING_STABILITY, "", Optional.empty()), STATE));

    assertThat(evaluate(policy(act(BEST_EFFORT)), persisting).stateAlways()).isEqualTo(STATE);
    assertThat(evaluate(policy(act(SERVICE)), persisting).stateAlways()).isEmpty();
    assertThat(evaluate(policy(waitFor(Reason.STALE_PVC)), persisting).stateAlways()).isEmpty();
  }

  private static PlanBuilder evaluate(Policy... policies) {
    ReconcileContext context =
        new ReconcileContext(Clusters.bare(Clusters.resource(Clusters.spec(3))), Clusters.NOON);
    PlanBuilder plan = new PlanBuilder(context, context, WriteRetries.NONE);
    List.of(policies).forEach(policy -> policy.addTo(plan));
    return plan;
  }

  private interface Policy {
    void addTo(PlanBuilder plan);
  }

  private static Policy policy(PolicyResult result, Dependency... dependencies) {
    return plan -> plan.add(_ -> result, dependencies);
  }

  private static Policy protective(PolicyResult result) {
    return plan -> plan.addProtective(_ -> result);
  }

  private static PolicyResult act(WriteStep step) {
    return new PolicyResult.Apply(List.of(step));
  }

  private static PolicyResult waitFor(Reason reason) {
    return new PolicyResult.Wait(new WaitReason(reason, "", Optional.empty()));
  }

  private static WriteStep apply(ObjectKind kind) {
    return new WriteStep.Apply(
        new Manifest(new ObjectRef(kind, "demo"), JsonObject.EMPTY), Optional.empty());
  }
}
