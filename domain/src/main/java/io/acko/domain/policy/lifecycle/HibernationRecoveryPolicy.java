package io.acko.domain.policy.lifecycle;

import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.HibernationState;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes down again who sleeps, when the status was lost meanwhile, as in a restore from a backup.
 *
 * <p>The StatefulSets know how many pods they had. Without that the cluster would wake in the size
 * that is wanted by now, and its servers would not wait for each other.
 */
public final class HibernationRecoveryPolicy implements ReconcilePolicy {
  private static final Duration SOON = Duration.ofSeconds(1);

  /** Pods that sleep are no more: none that comes is one of them. */
  private static final Uid GONE = new Uid("gone");

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    List<RackStatefulSet> asleep =
        RackTopology.of(situation.observed()).sets().stream()
            .filter(set -> set.asleep() > 0)
            .toList();
    return asleep.isEmpty() || situation.ledger().hibernation().isPresent()
        ? new PolicyResult.InSync()
        : new PolicyResult.Wait(
            new WaitReason("Resuming", "the status is to say again who sleeps", Optional.of(SOON)),
            Optional.of(
                situation.ledger().withHibernation(Optional.of(recalled(situation, asleep)))));
  }

  private static HibernationState recalled(
      ReconcileContext situation, List<RackStatefulSet> asleep) {
    TreeMap<String, Integer> replicas = new TreeMap<>();
    TreeMap<String, Uid> served = new TreeMap<>();
    for (RackStatefulSet set : asleep) {
      replicas.put(set.name(), set.asleep());
      set.heldPods().forEach(pod -> served.put(pod, GONE));
    }
    return new HibernationState(replicas, served, situation.now().truncatedTo(ChronoUnit.MILLIS));
  }
}
