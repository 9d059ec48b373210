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
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.reconcile.PipelineStage.BlockedBy;
import io.acko.domain.reconcile.PipelineStage.Mode;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.PersistedOperatorState;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PipelineEvaluationTest {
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
  void runsAStageOnlyInItsModes() {
    PipelineStage paused =
        new PipelineStage("Paused", Set.of(Mode.PAUSED), Set.of(), _ -> act(PDB));

    assertThat(evaluate(paused, stage(act(SERVICE))).plan().steps()).containsExactly(SERVICE);
  }

  @Test
  void anInvalidSpecSkipsOnlyTheStagesItBlocks() {
    PipelineEvaluation results =
        evaluate(
            stage(new PolicyResult.Fail(FAILURE)),
            stage(act(SERVICE)),
            stage(waitFor("Skipped")),
            despite(BlockedBy.INVALID_SPEC, act(PDB)));

    assertThat(results.failure()).contains(FAILURE);
    assertThat(results.waits()).isEmpty();
    assertThat(results.plan().steps()).containsExactly(PDB);
  }

  @Test
  void aWaitDropsOnlyTheStepsOfStagesItBlocks() {
    PipelineEvaluation results =
        evaluate(
            stage(act(SERVICE)),
            stage(waitFor("First")),
            stage(act(CONFIG_MAP)),
            despite(BlockedBy.WAIT, act(PDB)),
            stage(waitFor("Second")));

    assertThat(results.plan().steps()).containsExactly(SERVICE, PDB);
    assertThat(results.waits()).extracting(WaitReason::reason).containsExactly("First", "Second");
  }

  @Test
  void aFailedStepSkipsOnlyTheStagesThatDependOnIt() {
    ReconcilePlan plan =
        evaluate(
                stage(act(CONFIG_MAP)),
                stage(act(SERVICE)).dependingOn(Dependency.CONFIG_MAP),
                stage(act(PDB)))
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
    ReconcilePlan plan = evaluate(stage(act(BEST_EFFORT)), stage(act(SERVICE))).plan();

    assertThat(plan.next(List.of(new StepOutcome.Failed(FAILURE)))).contains(SERVICE);
  }

  @Test
  void aStateChangeEndsThePlan() {
    PipelineEvaluation results =
        evaluate(stage(act(BEST_EFFORT)), stage(EXCLUSIVE), despite(BlockedBy.WAIT, act(SERVICE)));

    assertThat(results.plan().steps()).containsExactly(BEST_EFFORT, PDB);
    assertThat(results.stateAlways()).isEqualTo(STATE);
    assertThat(results.stateOnSuccess()).isEqualTo(STATE);
  }

  @Test
  void aStateChangeIsDeferredAfterRequiredSteps() {
    PipelineEvaluation results =
        evaluate(stage(act(SERVICE)), stage(EXCLUSIVE), stage(act(CONFIG_MAP)));

    assertThat(results.plan().steps()).containsExactly(SERVICE);
    assertThat(results.stateAlways()).isEmpty();
    assertThat(results.stateOnSuccess()).isEmpty();
  }

  @Test
  void onlyTheFirstWaitPersistsStateAndOnlyWithoutRequiredSteps() {
    PipelineStage persisting =
        stage(new PolicyResult.Wait(new WaitReason("Confirming", "", Optional.empty()), STATE));

    assertThat(evaluate(stage(act(BEST_EFFORT)), persisting).stateAlways()).isEqualTo(STATE);
    assertThat(evaluate(stage(act(SERVICE)), persisting).stateAlways()).isEmpty();
    assertThat(evaluate(stage(waitFor("First")), persisting).stateAlways()).isEmpty();
  }

  private static PipelineEvaluation evaluate(PipelineStage... stages) {
    ReconcileContext context =
        new ReconcileContext(Clusters.bare(Clusters.resource(Clusters.spec(3))), Clusters.NOON);
    return PipelineEvaluation.evaluate(
        List.of(stages), Mode.ACTIVE, context, context, WriteRetries.NONE);
  }

  private static PipelineStage stage(PolicyResult result) {
    return stage(EnumSet.allOf(BlockedBy.class), _ -> result);
  }

  private static PipelineStage despite(BlockedBy ignored, PolicyResult result) {
    return stage(EnumSet.complementOf(EnumSet.of(ignored)), _ -> result);
  }

  private static PipelineStage stage(Set<BlockedBy> blockedBy, ReconcilePolicy policy) {
    return new PipelineStage("Test", Set.of(Mode.ACTIVE), blockedBy, policy);
  }

  private static PolicyResult act(WriteStep step) {
    return new PolicyResult.Apply(List.of(step));
  }

  private static PolicyResult waitFor(String reason) {
    return new PolicyResult.Wait(new WaitReason(reason, "", Optional.empty()));
  }

  private static WriteStep apply(ObjectKind kind) {
    return new WriteStep.Apply(
        new Manifest(new ObjectRef(kind, "demo"), JsonObject.EMPTY), Optional.empty());
  }
}
