package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.facts.SingleNodeScaleDown;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes the second of two pods before the replication factor is lowered to 1, while the first
 * still has a replica of every record. In the usual order, half of the records would be lost.
 */
public final class SingleNodeScaleDownPolicy implements ReconcilePolicy {
  private static final String REPAIR_FIRST =
      "the rest of the spec is applied after the removal; if the failing pod needs it, first"
          + " return to size 2 and the earlier replication factor";

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    if (context.spec().size() != 1 || !lowersFactor(context) || needsCorrectedSpec(context)) {
      return new PolicyResult.InSync();
    }
    RackTopology topology = context.topology();
    if (SingleNodeScaleDown.isRequested(context.observed(), context.operatorState())) {
      return topology.statefulSets().stream()
          .filter(set -> set.surplus() > 0)
          .findFirst()
          .map(set -> remove(context, set))
          .orElseGet(PolicyResult.InSync::new);
    }
    // A rebalance with both nodes and the new factor would drop the second replicas.
    return context.observed().pods().stream()
        .filter(pod -> !topology.pods().contains(pod.name()))
        .findFirst()
        .<PolicyResult>map(
            pod ->
                PolicyResult.waitFor(
                    SafetyCheck.REMOVED_PODS_GONE.reason(),
                    "The replication factor is lowered after " + pod.name() + " has terminated"))
        .orElseGet(PolicyResult.InSync::new);
  }

  /**
   * This policy holds back the rest of the spec, which may be what lets a server start again. The
   * safety checks still protect the last replica if the factor is lowered first.
   */
  private static boolean needsCorrectedSpec(ReconcileContext context) {
    List<ObservedPod> pods = context.observed().pods();
    return pods.stream().allMatch(pod -> pod.server().isKnownToBeDown())
        && pods.stream().anyMatch(ObservedPod::isFailing);
  }

  /** The ConfigMaps cover the case that no node responds. */
  private static boolean lowersFactor(ReconcileContext context) {
    Stream<ReplicationFactors> inFiles =
        context.topology().statefulSets().stream()
            .flatMap(set -> context.owned(context.names().configMap(set.id())).stream())
            .map(context::replicationFactorsIn);
    Stream<ReplicationFactors> running =
        context.observed().servers().stream()
            .map(server -> context.observed().node(server.pod()))
            .flatMap(node -> node.flatMap(ReplicationFactors::of).known().stream());
    return Stream.concat(inFiles, running)
        .flatMap(ReplicationFactors.of(context.spec())::reducedToOneFrom)
        .findAny()
        .isPresent();
  }

  private static PolicyResult remove(ReconcileContext context, RackStatefulSet set) {
    PolicyResult removal = LastPodRemoval.remove(context, set);
    if (removal instanceof PolicyResult.Wait(WaitReason(var problem, var recheck), var recorded)
        && recorded.isEmpty()
        && context.observed().pods().stream().anyMatch(ObservedPod::isFailing)) {
      return new PolicyResult.Wait(new WaitReason(problem.withAction(REPAIR_FIRST), recheck));
    }
    return removal;
  }
}
