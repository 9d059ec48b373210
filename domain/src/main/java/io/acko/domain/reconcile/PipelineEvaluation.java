package io.acko.domain.reconcile;

import io.acko.domain.failure.Failure;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.reconcile.PipelineStage.BlockedBy;
import io.acko.domain.reconcile.PipelineStage.Mode;
import io.acko.domain.status.PersistedOperatorState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates the stages of a pipeline and merges the results of their policies.
 *
 * <ol>
 *   <li>Steps are planned in policy order.
 *   <li>After a validation failure, stages blocked by {@link BlockedBy#INVALID_SPEC} are skipped.
 *   <li>After a wait, the steps of stages blocked by {@link BlockedBy#WAIT} are dropped. Every wait
 *       is reported.
 *   <li>A result that changes the disruption state is exclusive, because other writes would
 *       invalidate the observation it was approved on. No later step is planned. If earlier steps
 *       are planned, the result itself is left to the next reconcile.
 *   <li>For the same reason, the state that the first wait asks to persist is persisted only if no
 *       steps are planned before it.
 *   <li>The steps of a protective stage are always planned. No later step applies the same object.
 * </ol>
 *
 * <p>Best-effort steps ({@link WriteStep#isBestEffort}) do not count as planned steps in rules 4
 * and 5.
 */
final class PipelineEvaluation {
  private final List<WriteStep> steps = new ArrayList<>();
  private final List<WriteStep> independentSteps = new ArrayList<>();
  private final List<PolicyResult.Wait> waits = new ArrayList<>();
  private Optional<Failure> failure = Optional.empty();
  private Optional<PolicyResult.Apply> exclusive = Optional.empty();
  private Optional<PersistedOperatorState> waitState = Optional.empty();
  private boolean planClosed;

  private PipelineEvaluation() {}

  /** Evaluates the stages that run in the given mode, the protective ones with {@code inEffect}. */
  static PipelineEvaluation evaluate(
      List<PipelineStage> stages, Mode mode, ReconcileContext context, ReconcileContext inEffect) {
    PipelineEvaluation results = new PipelineEvaluation();
    for (PipelineStage stage : stages) {
      boolean skipped =
          results.failure.isPresent() && stage.blockedBy().contains(BlockedBy.INVALID_SPEC);
      if (stage.modes().contains(mode) && !skipped) {
        for (ReconcilePolicy policy : stage.policies()) {
          results.add(stage, policy.evaluate(stage.protective() ? inEffect : context));
        }
      }
    }
    return results;
  }

  private void add(PipelineStage stage, PolicyResult result) {
    switch (result) {
      case PolicyResult.InSync _ -> {}
      case PolicyResult.Fail(Failure rejected) -> failure = Optional.of(failure.orElse(rejected));
      case PolicyResult.Wait wait -> {
        if (waits.isEmpty() && !hasRequiredSteps()) {
          waitState = wait.state();
        }
        waits.add(wait);
      }
      case PolicyResult.Apply apply -> addSteps(stage, apply);
    }
  }

  private void addSteps(PipelineStage stage, PolicyResult.Apply apply) {
    if (!stage.protective()
        && (planClosed || (!waits.isEmpty() && stage.blockedBy().contains(BlockedBy.WAIT)))) {
      return;
    }
    if (apply.stateAlways().isPresent() || apply.stateOnSuccess().isPresent()) {
      planClosed = true;
      if (!stage.protective() && hasRequiredSteps()) {
        return;
      }
      exclusive = Optional.of(apply);
    }
    apply.steps().stream().filter(step -> !isAlreadyApplied(step)).forEach(steps::add);
    if (!stage.blockedBy().contains(BlockedBy.FAILED_STEP)) {
      independentSteps.addAll(apply.steps());
    }
  }

  private boolean isAlreadyApplied(WriteStep step) {
    return step instanceof WriteStep.Apply
        && steps.stream()
            .anyMatch(
                earlier ->
                    earlier instanceof WriteStep.Apply && earlier.target().equals(step.target()));
  }

  private boolean hasRequiredSteps() {
    return !steps.stream().allMatch(WriteStep::isBestEffort);
  }

  ReconcilePlan plan() {
    return new ReconcilePlan(steps, independentSteps);
  }

  List<WaitReason> waits() {
    return waits.stream().map(PolicyResult.Wait::reason).toList();
  }

  Optional<Failure> failure() {
    return failure;
  }

  /** Returns the disruption state to persist whatever the outcome of the steps, if it changes. */
  Optional<PersistedOperatorState> stateAlways() {
    return exclusive.flatMap(PolicyResult.Apply::stateAlways).or(() -> waitState);
  }

  /** Returns the disruption state to persist if every step succeeds, if it changes. */
  Optional<PersistedOperatorState> stateOnSuccess() {
    return exclusive.flatMap(PolicyResult.Apply::stateOnSuccess);
  }
}
