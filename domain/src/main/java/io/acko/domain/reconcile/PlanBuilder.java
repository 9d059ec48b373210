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
import io.acko.domain.status.PersistedOperatorState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Evaluates policies in order and merges their results into one plan, by three rules:
 *
 * <ol>
 *   <li>Once a policy fails or waits, only protective steps are added. These are the steps that let
 *       pods start and keep drains safe. Every wait is reported.
 *   <li>A result that changes the persisted operator state, such as a pod restart, needs a
 *       reconcile of its own. Other writes would invalidate the observation that it is based on.
 *       Such a result ends the plan. If the plan already has steps, the result is left to the next
 *       reconcile.
 *   <li>A write that is already planned, or is backing off after a failure, is left out. So are the
 *       steps that depend on it.
 * </ol>
 *
 * <p>Two kinds of earlier step do not delay a result under rule 2, unless its policy depends on
 * them: optional steps, and retries of failed writes. Such a retry is postponed instead, unless it
 * is protective or best-effort. Without this exception, one write that keeps failing would stop a
 * rollout.
 */
final class PlanBuilder {
  private final ReconcileContext context;
  private final ReconcileContext inEffect;
  private final WriteRetries retries;
  private final List<PlannedStep> steps = new ArrayList<>();

  /** Every step that a policy asked for, whether or not it is planned. */
  private final List<WriteStep> requested = new ArrayList<>();

  /** The steps that are left out by rule 3, and hold up the steps that depend on them. */
  private final List<WriteStep> backingOff = new ArrayList<>();

  /** For each policy that needs a later reconcile, the steps that the policy depends on. */
  private final List<List<WriteStep>> unfinishedWork = new ArrayList<>();

  private final List<PolicyResult.Wait> waits = new ArrayList<>();

  private Optional<Failure> failure = Optional.empty();

  /** The one result in this plan that changes the persisted operator state (rule 2). */
  private Optional<PolicyResult.Apply> exclusive = Optional.empty();

  /** The operator state that the first waiting policy needs to have stored, if any. */
  private Optional<PersistedOperatorState> waitState = Optional.empty();

  /** Whether rule 2 has ended the plan. Only protective steps can still be added. */
  private boolean planClosed;

  /**
   * How the steps of one policy are planned.
   *
   * @param sequential whether the steps also depend on each other
   * @param usesAcceptedSpec whether the policy sees the last accepted spec, and therefore also runs
   *     if the current spec has failed
   */
  private record Placement(
      PlannedStep.Role role,
      List<Dependency> dependencies,
      boolean sequential,
      boolean usesAcceptedSpec) {
    Placement(PlannedStep.Role role, List<Dependency> dependencies, boolean sequential) {
      this(role, dependencies, sequential, role == PlannedStep.Role.PROTECTIVE);
    }

    boolean protective() {
      return role == PlannedStep.Role.PROTECTIVE;
    }
  }

  /** Starts an empty plan; {@code inEffect} has the last valid spec, for protective policies. */
  PlanBuilder(ReconcileContext context, ReconcileContext inEffect, WriteRetries retries) {
    this.context = context;
    this.inEffect = inEffect;
    this.retries = retries;
  }

  /**
   * Adds the policy's steps, which run in order. They run only after the earlier writes that match
   * {@code dependencies} have succeeded.
   */
  void add(ReconcilePolicy policy, Dependency... dependencies) {
    evaluate(
        policy,
        new Placement(PlannedStep.Role.REQUIRED, List.of(dependencies), /* sequential= */ true));
  }

  /**
   * Like {@link #add}, but the steps do not depend on each other. A step for one rack also does not
   * depend on writes for another rack.
   */
  void addIndependent(ReconcilePolicy policy, Dependency... dependencies) {
    evaluate(
        policy,
        new Placement(PlannedStep.Role.REQUIRED, List.of(dependencies), /* sequential= */ false));
  }

  /**
   * Adds steps that run even if the current spec has failed or is waiting. They follow the last
   * accepted spec.
   */
  void addProtective(ReconcilePolicy policy, Dependency... dependencies) {
    evaluate(
        policy,
        new Placement(PlannedStep.Role.PROTECTIVE, List.of(dependencies), /* sequential= */ false));
  }

  /**
   * Like {@link #add}, but the policy sees the last accepted spec, and runs even if the current
   * spec has failed. Unlike with {@link #addProtective}, an earlier wait keeps its steps out of the
   * plan. Does nothing if no accepted spec is known.
   */
  void addAccepted(ReconcilePolicy policy, Dependency... dependencies) {
    if (!inEffect.specUnverified()) {
      evaluate(
          policy,
          new Placement(
              PlannedStep.Role.REQUIRED,
              List.of(dependencies),
              /* sequential= */ true,
              /* usesAcceptedSpec= */ true));
    }
  }

  /** Returns whether a failure, a wait or a backoff keeps the StatefulSets from being written. */
  boolean holdsUpStatefulSets() {
    Predicate<WriteStep> writesOne = step -> Dependency.STATEFUL_SET.matches(step, context);
    return steps.stream().map(PlannedStep::step).noneMatch(writesOne)
        && (failure.isPresent() || !waits.isEmpty() || backingOff.stream().anyMatch(writesOne));
  }

  /** Returns whether a step that was already added writes the ConfigMap of a rack. */
  boolean writesConfigMap() {
    return steps.stream().anyMatch(one -> Dependency.CONFIG_MAP.matches(one.step(), context));
  }

  /** Returns whether a step that was already added removes a pod. Such steps must end the plan. */
  boolean removesPod() {
    return steps.stream().anyMatch(one -> one.step().removesPod());
  }

  /** Adds steps whose failure affects only the condition {@code Degraded}. */
  void addMonitoring(ReconcilePolicy policy) {
    evaluate(
        policy, new Placement(PlannedStep.Role.MONITORING, List.of(), /* sequential= */ false));
  }

  private void evaluate(ReconcilePolicy policy, Placement placement) {
    if (failure.isPresent() && !placement.usesAcceptedSpec()) {
      return;
    }
    switch (policy.evaluate(placement.usesAcceptedSpec() ? inEffect : context)) {
      case PolicyResult.InSync _ -> {}
      case PolicyResult.Fail(Failure rejected) -> failure = Optional.of(failure.orElse(rejected));
      case PolicyResult.Wait wait -> {
        if (waits.isEmpty() && !hasPrecedingSteps(placement)) {
          waitState = wait.state();
        }
        waits.add(wait);
        unfinishedWork.add(dependencies(placement));
      }
      case PolicyResult.Apply apply -> {
        addResult(placement, apply);
        requested.addAll(apply.steps());
      }
    }
  }

  private void addResult(Placement placement, PolicyResult.Apply apply) {
    if (!placement.protective() && (planClosed || !waits.isEmpty())) {
      return;
    }
    if (apply.stateAlways().isPresent() || apply.stateOnSuccess().isPresent()) {
      addExclusive(placement, apply);
    } else {
      addSteps(placement, apply.steps());
    }
  }

  /** Adds a result that changes the persisted operator state (rule 2). */
  private void addExclusive(Placement placement, PolicyResult.Apply apply) {
    if (placement.protective()) {
      // A protective write that keeps failing holds up only the policies that depend on it.
      planClosed |= apply.steps().stream().noneMatch(this::isRetry);
      boolean waiting = apply.steps().stream().anyMatch(step -> mustWait(placement, step));
      exclusive =
          Optional.of(
              waiting
                  ? new PolicyResult.Apply(List.of(), apply.stateAlways(), Optional.empty())
                  : apply);
      if (waiting) {
        backingOff.addAll(apply.steps());
      } else {
        addSteps(placement, apply.steps());
      }
      return;
    }
    planClosed = true;
    if (exclusive.isPresent() || hasPrecedingSteps(placement)) {
      if (apply.steps().stream().noneMatch(this::isRetry)) {
        unfinishedWork.add(dependencies(placement));
      }
      return;
    }
    if (apply.steps().stream().anyMatch(step -> mustWait(placement, step))) {
      // The write is backing off, so the disruption stays recorded in the status. Otherwise the
      // operator would cancel it and record it again in a loop.
      Optional<PersistedOperatorState> unchanged = Optional.of(context.operatorState());
      exclusive = Optional.of(new PolicyResult.Apply(List.of(), unchanged, Optional.empty()));
      backingOff.addAll(apply.steps());
      return;
    }
    exclusive = Optional.of(apply);
    steps.removeIf(one -> !one.step().isBestEffort() && one.role() != PlannedStep.Role.PROTECTIVE);
    addSteps(placement, apply.steps());
  }

  private void addSteps(Placement placement, List<WriteStep> added) {
    List<WriteStep> earlier = dependencies(placement);
    for (int i = 0; i < added.size(); i++) {
      WriteStep step = added.get(i);
      if (isAlreadyApplied(step)) {
        // An earlier step recreates this object from an earlier spec. This write is left to a later
        // reconcile, and the steps that depend on it must wait.
        if (steps.stream().map(PlannedStep::step).noneMatch(step::equals)) {
          backingOff.add(step);
        }
        continue;
      }
      List<WriteStep> needed =
          placement.sequential()
              ? Stream.concat(
                      earlier.stream(), added.stream().limit(i).filter(one -> !one.isBestEffort()))
                  .toList()
              : earlier.stream()
                  .filter(one -> !Dependency.inDifferentRacks(step, one, context))
                  .toList();
      if (mustWait(placement, step) || needed.stream().anyMatch(backingOff::contains)) {
        backingOff.add(step);
      } else {
        steps.add(new PlannedStep(step, placement.role(), needed));
      }
    }
  }

  /**
   * Returns the earlier steps that the policy depends on, whether they are planned or backing off.
   */
  private List<WriteStep> dependencies(Placement placement) {
    return Stream.concat(steps.stream().map(PlannedStep::step), backingOff.stream())
        .filter(
            step -> placement.dependencies().stream().anyMatch(one -> one.matches(step, context)))
        .toList();
  }

  /** Returns whether earlier steps keep the policy from changing the state (rule 2). */
  private boolean hasPrecedingSteps(Placement placement) {
    return !dependencies(placement).isEmpty()
        || steps.stream().anyMatch(one -> !one.isOptional() && !isRetry(one.step()));
  }

  /**
   * Returns whether this step and an earlier step of the plan both apply a manifest to the same
   * object.
   */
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

  /**
   * Returns whether the step must wait for its own backoff, or for a {@code Retry-After} from the
   * API server. A protective step waits only for a {@code Retry-After} that concerned the same
   * object.
   */
  private boolean mustWait(Placement placement, WriteStep step) {
    return retries.all().stream()
        .anyMatch(
            retry ->
                (retry.appliesTo(step) && retry.isWaiting(placement.role(), context.now()))
                    || (retry.isThrottling(context.now())
                        && (placement.role() != PlannedStep.Role.PROTECTIVE
                            || retry.last().planned().step().target().equals(step.target()))));
  }

  ReconcilePlan plan() {
    List<WriteRetry> postponed =
        retries.all().stream()
            .filter(
                retry ->
                    retry.backoff().isThrottled(context.now())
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
