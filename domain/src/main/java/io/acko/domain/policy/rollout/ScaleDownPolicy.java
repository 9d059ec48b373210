package io.acko.domain.policy.rollout;

import io.acko.domain.api.Provisional;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.disruption.facts.ScaleUpStep;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Reason;
import io.acko.domain.status.ScaleDownRollback;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes surplus pods, one at a time in the whole cluster and after the safety checks. Each
 * removal loses a replica, so removing several at once can lose data. {@code StatefulSetPolicy}
 * scales up.
 */
@Provisional(only = {"new", "evaluate"})
public final class ScaleDownPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    RackTopology topology = context.topology();
    return cleanup(context, topology)
        .or(() -> removal(context, topology))
        .or(
            () ->
                OrderedPodCreation.blockedRemoval(context.observed())
                    .map(ScaleDownPolicy::unfinished))
        .orElseGet(PolicyResult.InSync::new);
  }

  private static PolicyResult unfinished(String why) {
    return PolicyResult.waitFor(
        SafetyCheck.OTHER_PODS_READY.reason(), "The scale-down is waiting: " + why);
  }

  /**
   * Deletes the objects of racks that were removed from the spec. Nothing is deleted until the last
   * scale-down is verified. If records are missing, the operator needs the empty StatefulSet to
   * restore the removed pod.
   */
  private static Optional<PolicyResult> cleanup(ReconcileContext context, RackTopology topology) {
    if (context.operatorState().journal().scaleDown().isPresent()) {
      return Optional.empty();
    }

    List<WriteStep> steps = deleteRemovedRacks(context, topology);
    return steps.isEmpty() ? Optional.empty() : Optional.of(new PolicyResult.Apply(steps));
  }

  private static Optional<PolicyResult> removal(ReconcileContext context, RackTopology topology) {
    Optional<RackStatefulSet> set =
        topology.statefulSets().stream()
            .filter(one -> one.surplus() > 0)
            .max(Comparator.comparingInt(RackStatefulSet::surplus));
    if (set.isEmpty()) {
      return Optional.empty();
    }

    Optional<ScaleDownRollback> rollback = context.operatorState().disruption().scaleDownRollback();
    if (rollback.isPresent()) {
      return Optional.of(rolledBack(rollback.get()));
    }

    // When pods move between racks, the new pods are added first. If the scale-up is blocked, no
    // pod is removed.
    if (ScaleUpStep.of(context.safety()).awaited().isPresent()) {
      return Optional.empty();
    }
    if (topology.pods().size() <= context.spec().size()) {
      Optional<PolicyResult> blocked = BlockedScaleUp.of(context);
      if (blocked.isPresent()) {
        return blocked;
      }
    }
    return Optional.of(LastPodRemoval.remove(context, set.get()));
  }

  private static PolicyResult rolledBack(ScaleDownRollback rollback) {
    return PolicyResult.waitFor(
        Reason.SCALE_DOWN_ROLLED_BACK,
        rollback.statefulSet()
            + " keeps "
            + rollback.replicas()
            + " pods, because records were missing after the scale-down: "
            + rollback.missing()
            + ". Check the data, then revert the scale-down, or try it again with acko force-reconcile");
  }

  /** Deletes the StatefulSet and ConfigMap of a removed rack once it has no pods. */
  private static List<WriteStep> deleteRemovedRacks(
      ReconcileContext context, RackTopology topology) {
    return Stream.concat(
            topology.statefulSets().stream()
                .filter(set -> set.rack().isEmpty() && isEmpty(context, set))
                .filter(set -> arePvcsMarked(context, set))
                .map(RackStatefulSet::object),
            context.observed().objects().values().stream()
                .filter(object -> isOrphanedConfigMap(context, topology, object)))
        .filter(object -> !object.terminating())
        .<WriteStep>map(object -> WriteStep.Delete.of(object, "its rack was removed from the spec"))
        .toList();
  }

  /** The StatefulSet has 0 replicas, its controller has observed that, and no pod is left. */
  private static boolean isEmpty(ReconcileContext context, RackStatefulSet set) {
    return set.retainedReplicas() == 0
        && set.isObserved()
        && context.observed().pods().stream()
            .noneMatch(pod -> pod.name().startsWith(set.name() + "-"));
  }

  /**
   * Returns whether all PVCs of a removed rack are deleted or marked as stale. Until then the
   * StatefulSet must stay, because it is the only evidence that their records are outdated.
   */
  private static boolean arePvcsMarked(ReconcileContext context, RackStatefulSet set) {
    return context.pvcs().all().stream()
        .filter(pvc -> pvc.rack() == set.id() && !pvc.isOfOtherCluster(context.resource().uid()))
        .map(Pvc::object)
        .allMatch(pvc -> pvc.terminating() || ClusterPvcs.isMarkedStale(pvc));
  }

  /** Matches the ConfigMap of a removed rack whose StatefulSet is gone. */
  private static boolean isOrphanedConfigMap(
      ReconcileContext context, RackTopology topology, ObservedObject object) {
    if (object.ref().kind() != ObjectKind.CONFIG_MAP) {
      return false;
    }

    Optional<Integer> rack = context.names().rackOf(object.ref());
    return context.resource().manages(object)
        && rack.isPresent()
        && context.spec().rack(rack.get()).isEmpty()
        && topology.forRack(rack.get()).isEmpty()
        && !InheritedPvcs.of(context.observed()).isUnlistedRack(rack.get());
  }
}
