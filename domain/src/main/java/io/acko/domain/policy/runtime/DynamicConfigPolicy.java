package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.api.Provisional;
import io.acko.domain.disruption.facts.AbsentMembers;
import io.acko.domain.disruption.facts.RevertedLimit;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.policy.rollout.PodRepair;
import io.acko.domain.policy.safety.RoomReduction;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;

/**
 * Applies configuration changes that need no restart with {@code set-config}.
 *
 * <p>It records the current values, sets the new ones, and reads them back, because the server
 * responds {@code ok} to some values that it treats as 0. A pod's configuration hash changes only
 * after the read-back. If any node rejects the change, all nodes are rolled back, and the policy
 * then fails permanently. It starts again whenever the circuit breaker allows an attempt.
 */
@Provisional(only = {"new", "evaluate"})
public final class DynamicConfigPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    Optional<DynamicConfigPlan> plan = context.dynamicConfigPlan();
    Optional<DynamicConfigRollout> rollout = context.operatorState().dynamicConfig();
    boolean wasRejected =
        rollout.flatMap(DynamicConfigRollout::rejection).isPresent()
            && context.resource().isSpecAccepted();
    if (wasRejected && plan.isEmpty() && isMissingOnPod(context, rollout.get())) {
      return withoutServer(context, rollout.get());
    }
    if (rollout.isPresent() && isSuperseded(plan, rollout.get())) {
      return new DynamicConfigRollback(context, rollout.get()).rollBackSuperseded();
    }
    if (plan.isEmpty()) {
      return restoreRevertedLimits(context);
    }
    Optional<PolicyResult> wait = awaitAbsentPod(context, plan.get());
    if (wait.isPresent()) {
      // The absent pod may return only through a repair, which a later policy plans.
      return !wasRejected && PodRepair.isPossible(context) ? new PolicyResult.InSync() : wait.get();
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

  private static boolean isMissingOnPod(ReconcileContext context, DynamicConfigRollout rollout) {
    return rollout.desiredHashes().entrySet().stream()
        .anyMatch(
            desired ->
                context
                    .observed()
                    .pod(desired.getKey())
                    .filter(pod -> pod.revision().configHash().equals(desired.getValue()))
                    .isEmpty());
  }

  /**
   * Handles the retry of a rejected change that cannot be sent to any server. At first, that is
   * because the StatefulSets still have the previous configuration. If it stays so, the rejection
   * stands, because the only other way to try the value would be to restart a pod with it.
   */
  private static PolicyResult withoutServer(
      ReconcileContext context, DynamicConfigRollout rollout) {
    boolean isWritten =
        context.topology().statefulSets().stream()
            .filter(set -> set.rack().isPresent())
            .allMatch(
                set ->
                    set.isObserved()
                        && DesiredRevision.of(set.object())
                            .configHash()
                            .equals(
                                ServerConfig.of(context.spec(), set.rack().orElseThrow())
                                    .hash(context.names())));
    return isWritten
        ? new DynamicConfigRollback(context, rollout).rollBackRejected()
        : PolicyResult.waitFor(
            Reason.APPLYING_DYNAMIC_CONFIG,
            "Trying the rejected configuration again",
            SetConfigSteps.SOON);
  }

  /**
   * Lowers a limit on the running nodes again, after the user has reverted the edit that raised it.
   * The policy waits for a stable cluster, because until then the nodes store more than usual and
   * could exceed the lower limit.
   */
  private static PolicyResult restoreRevertedLimits(ReconcileContext context) {
    List<RevertedLimit> limits = RevertedLimit.toRestore(context.observed(), context.now());
    if (limits.isEmpty() || !context.isStable()) {
      return new PolicyResult.InSync();
    }
    return PolicyResult.of(
        limits.stream()
            .flatMap(
                limit ->
                    SetConfigSteps.step(
                        context, limit.pod(), List.of(new AdminCommand.SetConfig(limit.command())))
                        .stream())
            .toList());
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
    if (plan.changesMigrationSpeed() && hasTemporarySettings(context)) {
      return Optional.of(
          PolicyResult.waitFor(
              Reason.APPLYING_DYNAMIC_CONFIG,
              "The new migration settings wait until the pods no longer use temporary migration settings",
              SetConfigSteps.SOON));
    }
    return RoomReduction.beforeReconfiguring(context);
  }

  /** A rollout for a different configuration is rolled back before a new one starts. */
  private static boolean isSuperseded(
      Optional<DynamicConfigPlan> plan, DynamicConfigRollout rollout) {
    return plan.filter(desired -> desired.changeHash().equals(rollout.configHash())).isEmpty();
  }

  /**
   * Returns whether a node has temporarily changed its migration settings. Values that pause
   * migrations count as temporary only while a member is absent. With all members present, such
   * values come from an earlier spec, so a wait for them to change would never end.
   */
  private static boolean hasTemporarySettings(ReconcileContext context) {
    int members = context.safety().members().size();
    boolean hasAbsentMember = AbsentMembers.of(context.safety()).isPresent();
    return context.observed().pods().stream()
        .filter(ObservedPod::hasMigrationAgent)
        .flatMap(pod -> context.observed().node(pod.name()).known().stream())
        .anyMatch(
            node ->
                node.migrationRequest().isPresent()
                    || (MigrationRequest.isHeld(node.service().config())
                        && (hasAbsentMember || !node.membership().size().is(members))));
  }
}
