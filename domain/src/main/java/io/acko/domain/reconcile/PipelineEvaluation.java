package io.acko.domain.reconcile;

import io.acko.domain.failure.Failure;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteRetry;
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
import java.util.stream.Stream;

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
 *   <li>A write that is backing off is left out, and so is every step that depends on it.
 * </ol>
 *
 * <p>Optional steps do not count as planned steps in rules 4 and 5. Neither does the retry of a
 * write that the stage does not depend on, or a write that keeps failing would stop a rollout. Such
 * a retry is postponed instead, so that it cannot delay an approved disruption.
 */
final class PipelineEvaluation {
  private final ReconcileContext context;
  private final WriteRetries retries;
  private final List<PlannedStep> steps = new ArrayList<>();

  /** Every step that a policy asked for, whether or not it is planned. */
  private final List<WriteStep> requested = new ArrayList<>();

  /** The steps that are left out by rule 6 or 7, and hold up the steps that depend on them. */
  private final List<WriteStep> backingOff = new ArrayList<>();

  private final List<List<WriteStep>> unfinishedWork = new ArrayList<>();
  private final List<PolicyResult.Wait> waits = new ArrayList<>();

  private Optional<Failure> failure = Optional.empty();
  private Optional<PolicyResult.Apply> exclusive = Optional.empty();
  private Optional<PersistedOperatorState> waitState = Optional.empty();
  private boolean planClosed;

  private PipelineEvaluation(ReconcileContext context, WriteRetries retries) {
    this.context = context;
    this.retries = retries;
  }

  /** Evaluates the stages that run in the given mode, the protective ones with {@code inEffect}. */
  static PipelineEvaluation evaluate(
      List<PipelineStage> stages,
      Mode mode,
      ReconcileContext context,
      ReconcileContext inEffect,
      WriteRetries retries) {
    PipelineEvaluation results = new PipelineEvaluation(context, retries);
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
        if (waits.isEmpty() && !hasPrecedingSteps(stage)) {
          waitState = wait.state();
        }
        waits.add(wait);
        unfinishedWork.add(dependencies(stage));
      }
      case PolicyResult.Apply apply -> {
        addResult(stage, apply);
        requested.addAll(apply.steps());
      }
    }
  }

  private void addResult(PipelineStage stage, PolicyResult.Apply apply) {
    if (!stage.protective()
        && (planClosed || (!waits.isEmpty() && stage.blockedBy().contains(BlockedBy.WAIT)))) {
      return;
    }
    if (apply.stateAlways().isPresent() || apply.stateOnSuccess().isPresent()) {
      addExclusive(stage, apply);
    } else {
      addSteps(stage, apply.steps());
    }
  }

  private void addExclusive(PipelineStage stage, PolicyResult.Apply apply) {
    if (stage.protective()) {
      // A protective write that keeps failing holds up only the stages that depend on it.
      planClosed |= apply.steps().stream().noneMatch(this::isRetry);
      boolean waiting = apply.steps().stream().anyMatch(step -> mustWait(stage, step));
      exclusive =
          Optional.of(
              waiting
                  ? new PolicyResult.Apply(List.of(), apply.stateAlways(), Optional.empty())
                  : apply);
      if (waiting) {
        backingOff.addAll(apply.steps());
      } else {
        addSteps(stage, apply.steps());
      }
      return;
    }
    planClosed = true;
    if (exclusive.isPresent() || hasPrecedingSteps(stage)) {
      if (apply.steps().stream().noneMatch(this::isRetry)) {
        unfinishedWork.add(dependencies(stage));
      }
      return;
    }
    if (apply.steps().stream().anyMatch(step -> mustWait(stage, step))) {
      // Keeps a recorded disruption. Cancelling, fencing and recording it again would be a loop.
      Optional<PersistedOperatorState> unchanged = Optional.of(context.operatorState());
      exclusive = Optional.of(new PolicyResult.Apply(List.of(), unchanged, Optional.empty()));
      backingOff.addAll(apply.steps());
      return;
    }
    exclusive = Optional.of(apply);
    steps.removeIf(one -> !one.step().isBestEffort() && one.role() != PlannedStep.Role.PROTECTIVE);
    addSteps(stage, apply.steps());
  }

  private void addSteps(PipelineStage stage, List<WriteStep> added) {
    List<WriteStep> earlier = dependencies(stage);
    for (int i = 0; i < added.size(); i++) {
      WriteStep step = added.get(i);
      if (isAlreadyApplied(step)) {
        // The object is first recreated from an earlier spec, so this write is still to come.
        if (steps.stream().map(PlannedStep::step).noneMatch(step::equals)) {
          backingOff.add(step);
        }
        continue;
      }
      List<WriteStep> needed =
          stage.steps() == PipelineStage.Steps.SEQUENTIAL
              ? Stream.concat(
                      earlier.stream(), added.stream().limit(i).filter(one -> !one.isBestEffort()))
                  .toList()
              : earlier.stream()
                  .filter(one -> !Dependency.inDifferentRacks(step, one, context))
                  .toList();
      if (mustWait(stage, step) || needed.stream().anyMatch(backingOff::contains)) {
        backingOff.add(step);
      } else {
        steps.add(new PlannedStep(step, stage.role(), needed));
      }
    }
  }

  /** Returns the steps so far, planned or backing off, that the stage depends on. */
  private List<WriteStep> dependencies(PipelineStage stage) {
    return Stream.concat(steps.stream().map(PlannedStep::step), backingOff.stream())
        .filter(step -> stage.dependencies().stream().anyMatch(one -> one.matches(step, context)))
        .toList();
  }

  /** Returns whether steps so far keep the stage from changing the state (rules 4 and 5). */
  private boolean hasPrecedingSteps(PipelineStage stage) {
    return !dependencies(stage).isEmpty()
        || steps.stream().anyMatch(one -> !one.isOptional() && !isRetry(one.step()));
  }

  private boolean isAlreadyApplied(WriteStep step) {
    return step instanceof WriteStep.Apply
        && steps.stream()
            .map(PlannedStep::step)
            .anyMatch(
                earlier ->
                    earlier instanceof WriteStep.Apply && earlier.target().equals(step.target()));
  }

  private boolean isRetry(WriteStep step) {
    return retries.all().stream().anyMatch(retry -> retry.appliesTo(step));
  }

  private boolean mustWait(PipelineStage stage, WriteStep step) {
    return retries.all().stream()
        .anyMatch(
            retry ->
                (retry.appliesTo(step) && retry.isWaiting(stage.role(), context.now()))
                    || (retry.isThrottling(context.now())
                        && (stage.role() != PlannedStep.Role.PROTECTIVE
                            || retry.last().planned().step().target().equals(step.target()))));
  }

  ReconcilePlan plan() {
    List<WriteRetry> postponed =
        retries.all().stream()
            .filter(
                retry ->
                    retry.isThrottling(context.now())
                        || requested.stream().anyMatch(retry::appliesTo))
            .filter(retry -> steps.stream().map(PlannedStep::step).noneMatch(retry::appliesTo))
            .toList();
    return new ReconcilePlan(steps, postponed, unfinishedWork);
  }

  WriteRetries retries() {
    return retries;
  }

  List<WaitReason> waits() {
    // Two policies can request the same disruption.
    return waits.stream().map(PolicyResult.Wait::reason).distinct().toList();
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
