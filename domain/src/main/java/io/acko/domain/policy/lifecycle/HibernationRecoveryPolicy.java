package io.acko.domain.policy.lifecycle;

import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Rebuilds the hibernation state from StatefulSet annotations when the status was lost, as after a
 * restore from a backup.
 *
 * <p>Without it, the cluster would resume at the currently desired size and its nodes would not
 * wait for each other. The first one would accept writes for records that it does not have.
 */
public final class HibernationRecoveryPolicy implements ReconcilePolicy {
  private static final Duration SOON = Duration.ofSeconds(1);

  /** A placeholder for the UIDs of the stopped pods, which matches no new pod. */
  private static final Uid GONE = new Uid("gone");

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<RackStatefulSet> hibernated =
        context.topology().statefulSets().stream()
            .filter(set -> set.hibernatedReplicas() > 0)
            .toList();
    return hibernated.isEmpty() || context.operatorState().hibernation().isPresent()
        ? new PolicyResult.InSync()
        : new PolicyResult.Wait(
            new WaitReason(
                Reason.RESUMING,
                "Restoring the hibernation state in the status from the StatefulSet annotations",
                Optional.of(SOON)),
            Optional.of(
                context
                    .operatorState()
                    .withHibernation(Optional.of(recovered(context, hibernated)))));
  }

  private static HibernationState recovered(
      ReconcileContext context, List<RackStatefulSet> hibernated) {
    TreeMap<String, Integer> replicas = new TreeMap<>();
    TreeMap<String, Uid> memberPods = new TreeMap<>();
    for (RackStatefulSet set : hibernated) {
      replicas.put(set.name(), set.hibernatedReplicas());
      set.podsIncludingHibernated().forEach(pod -> memberPods.put(pod, GONE));
    }
    return new HibernationState(replicas, memberPods, context.now().truncatedTo(ChronoUnit.MILLIS));
  }
}
