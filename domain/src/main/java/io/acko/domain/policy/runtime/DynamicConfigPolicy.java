package io.acko.domain.policy.runtime;

import io.acko.domain.api.Provisional;
import io.acko.domain.disruption.facts.RevertedSetting;
import io.acko.domain.failure.Failure;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.policy.rollout.PodRepair;
import io.acko.domain.policy.safety.RoomReduction;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies configuration changes that need no restart with {@code set-config}.
 *
 * <p>It records the current values, sets the new ones, and reads them back, because the server
 * responds {@code ok} to some values that it treats as 0. A pod's configuration hash and its {@link
 * AppliedSettings} change only after the read-back. If any node rejects the change, all nodes are
 * rolled back, and the policy then fails permanently. It starts again whenever the circuit breaker
 * allows an attempt.
 */
@Provisional(only = {"new", "evaluate"})
public final class DynamicConfigPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    Optional<DynamicConfigPlan> plan = context.dynamicConfigPlan();
    Optional<DynamicConfigRollout> rollout = context.operatorState().dynamicConfig();
    Optional<PolicyResult> instead =
        rejected(context).flatMap(rejected -> insteadOfRetry(context, plan, rejected));
    if (instead.isPresent()) {
      return instead.get();
    }
    if (rollout.isPresent() && isSuperseded(plan, rollout.get())) {
      return new DynamicConfigRollback(context, rollout.get()).rollBackSuperseded();
    }
    if (plan.isEmpty()) {
      return restoreRevertedSettings(context);
    }
    Optional<PolicyResult> wait = awaitAbsentPod(context, plan.get());
    if (wait.isPresent()) {
      // The absent pod may return only through a repair, which a later policy plans.
      return PodRepair.isPossible(context) ? new PolicyResult.InSync() : wait.get();
    }
    DynamicConfigApplier applier = new DynamicConfigApplier(context, plan.get());
    return rollout
        .map(
            begun ->
                switch (begun.stage()) {
                  case APPLYING -> applier.advance(begun);
                  case RESTORING -> new DynamicConfigRollback(context, begun).rollBackRejected();
                  case RESTORED -> applier.begin();
                })
        .orElseGet(applier::begin);
  }

  /**
   * Lets a rejection stand while the value cannot be sent to every server. This runs before the
   * ConfigMaps get that value again, because a pod that is away would start with it.
   */
  public static PolicyResult requireAllServers(ReconcileContext context) {
    Optional<Failure> rejection =
        rejected(context)
            .filter(DynamicConfigRollout::isRolledBack)
            .flatMap(DynamicConfigRollout::rejection);
    if (rejection.isEmpty() || unavailablePods(context).isEmpty()) {
      return new PolicyResult.InSync();
    }
    return new PolicyResult.Fail(
        new Failure.Rejected(
            rejection.get().reason(),
            rejection.get().message()
                + ". It was not sent again, because these pods are down or do not respond: "
                + String.join(", ", unavailablePods(context))));
  }

  /** Returns the change of the current spec, if a server has rejected it. */
  private static Optional<DynamicConfigRollout> rejected(ReconcileContext context) {
    return context
        .operatorState()
        .dynamicConfig()
        .filter(rollout -> rollout.rejection().isPresent() && context.resource().isSpecAccepted());
  }

  private static List<String> unavailablePods(ReconcileContext context) {
    return context.topology().pods().stream()
        .filter(
            name ->
                context
                    .observed()
                    .pod(name)
                    .filter(pod -> pod.isServerReady())
                    .flatMap(_ -> context.observed().node(name).known())
                    .isEmpty())
        .toList();
  }

  /**
   * Returns what happens instead of sending a rejected change again; empty if it can be sent. Such
   * a change does not wait for a pod, because the ConfigMaps have the rejected value until the
   * attempt ends.
   */
  private static Optional<PolicyResult> insteadOfRetry(
      ReconcileContext context, Optional<DynamicConfigPlan> plan, DynamicConfigRollout rollout) {
    if (rollout.stage() == DynamicConfigRollout.Stage.RESTORING
        || !unavailablePods(context).isEmpty()
        || plan.flatMap(one -> awaitAbsentPod(context, one)).isPresent()) {
      return Optional.of(new DynamicConfigRollback(context, rollout).rollBackRejected());
    }
    // The plan is incomplete until the StatefulSets have the desired configuration again.
    boolean isWritten =
        context.topology().statefulSets().stream()
            .filter(set -> set.rack().isPresent())
            .allMatch(set -> set.isObserved() && set.hasTemplateOf(context.resource()));
    return isWritten
        ? Optional.empty()
        : Optional.of(
            PolicyResult.waitFor(
                Reason.APPLYING_DYNAMIC_CONFIG,
                "Trying the rejected configuration again",
                SetConfigSteps.SOON));
  }

  /**
   * Sets values back on the running nodes, after the user has reverted the edit that changed them
   * ahead of its restart. Once a node has another value, its pod records the value of the spec.
   *
   * <p>The policy waits for a stable cluster, because until then the nodes store more than usual
   * and could exceed a lower limit.
   */
  private static PolicyResult restoreRevertedSettings(ReconcileContext context) {
    List<RevertedSetting> reverted = RevertedSetting.of(context.observed());
    if (reverted.isEmpty() || !context.isStable()) {
      return new PolicyResult.InSync();
    }
    List<WriteStep> steps = new ArrayList<>();
    for (RevertedSetting setting : RevertedSetting.toRestore(context.safety())) {
      SetConfigSteps.step(context, setting.pod().name(), setting.specified().commands())
          .ifPresent(steps::add);
    }
    for (ObservedPod pod : context.observed().pods()) {
      List<DynamicSetting> restored =
          reverted.stream()
              .filter(setting -> setting.pod().equals(pod) && !setting.isInEffect())
              .map(RevertedSetting::specified)
              .toList();
      if (!restored.isEmpty()) {
        String text = DynamicSetting.record(context.spec(), pod, restored).text();
        steps.add(WriteStep.Annotate.of(pod, ObjectNames.APPLIED_SETTINGS, text));
      }
    }
    return PolicyResult.of(steps);
  }

  /**
   * Returns a wait in two cases, both of which can occur while a pod is away:
   *
   * <ul>
   *   <li>The plan changes the migration speed, and a node uses temporary migration settings.
   *   <li>It is unsafe to lower a record eviction threshold now.
   * </ul>
   */
  private static Optional<PolicyResult> awaitAbsentPod(
      ReconcileContext context, DynamicConfigPlan plan) {
    // Pods change their migration settings temporarily to pause or speed up migrations. Such a
    // value must not be mistaken for the new value, or recorded as the value to roll back to.
    List<String> temporary =
        plan.changesMigrationSpeed() ? SetConfigSteps.withTemporarySettings(context) : List.of();
    if (!temporary.isEmpty()) {
      return Optional.of(
          PolicyResult.waitFor(
              Reason.APPLYING_DYNAMIC_CONFIG,
              "The new migration settings wait until the pods no longer use temporary migration settings: "
                  + String.join(", ", temporary),
              SetConfigSteps.SOON));
    }
    return RoomReduction.beforeReconfiguring(context);
  }

  /** A rollout for a different configuration is rolled back before a new one starts. */
  private static boolean isSuperseded(
      Optional<DynamicConfigPlan> plan, DynamicConfigRollout rollout) {
    return plan.filter(desired -> desired.changeHash().equals(rollout.configHash())).isEmpty();
  }
}
