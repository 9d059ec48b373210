package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.OrderedPodCreation;
import io.acko.domain.disruption.SafetyCheck;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Reason;
import io.acko.domain.status.ScaleDownRollback;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Removes surplus pods, one at a time in the whole cluster and after the safety checks. Each
 * removal loses a replica, so removing several at once can lose data. {@code StatefulSetPolicy}
 * scales up.
 */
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
    return new PolicyResult.Wait(
        new WaitReason(
            SafetyCheck.OTHER_PODS_READY.reason(),
            "The scale-down is waiting: " + why,
            Optional.empty()));
  }

  /** An empty StatefulSet is kept while its last pod may still be restored by a rollback. */
  private static Optional<PolicyResult> cleanup(ReconcileContext context, RackTopology topology) {
    List<WriteStep> steps =
        context.operatorState().journal().scaleDown().isPresent()
            ? List.of()
            : RemovedRackCleanup.of(context, topology);
    return steps.isEmpty() ? Optional.empty() : Optional.of(new PolicyResult.Apply(steps));
  }

  private static Optional<PolicyResult> removal(ReconcileContext context, RackTopology topology) {
    return topology.statefulSets().stream()
        .filter(set -> set.surplus() > 0)
        .max(Comparator.comparingInt(RackStatefulSet::surplus))
        .map(
            set ->
                context
                    .operatorState()
                    .disruption()
                    .scaleDownRollback()
                    .map(ScaleDownPolicy::rolledBack)
                    // Racks grow before they shrink.
                    .or(
                        () ->
                            topology.pods().size() <= context.spec().size()
                                ? BlockedScaleUp.of(context)
                                : Optional.empty())
                    .orElseGet(() -> LastPodRemoval.remove(context, set)));
  }

  private static PolicyResult rolledBack(ScaleDownRollback rollback) {
    return new PolicyResult.Wait(
        new WaitReason(
            Reason.SCALE_DOWN_ROLLED_BACK,
            rollback.statefulSet()
                + " keeps "
                + rollback.replicas()
                + " pods, because records were missing after the scale-down: "
                + rollback.missing()
                + ". Check the data, then revert the scale-down in the spec and request it again",
            Optional.empty()));
  }
}
