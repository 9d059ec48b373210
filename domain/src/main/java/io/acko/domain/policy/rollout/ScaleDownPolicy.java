package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.DisruptionRequest;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.DisruptionPlanner;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.ScaleDownRollback;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Takes away what is too much, as far as the gate lets it; growing is the workload's. */
public final class ScaleDownPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    RackTopology formation = RackTopology.of(situation.observed());
    return clearing(situation, formation)
        .or(() -> removal(situation, formation))
        .orElseGet(PolicyResult.InSync::new);
  }

  /** An empty set stays as long as its last pod may have to come back. */
  private static Optional<PolicyResult> clearing(
      ReconcileContext situation, RackTopology formation) {
    List<Step> steps =
        situation.ledger().disruption().scaleDown().isPresent()
            ? List.of()
            : RemovedRackCleanup.of(situation, formation);
    return steps.isEmpty() ? Optional.empty() : Optional.of(new PolicyResult.Apply(steps));
  }

  private static Optional<PolicyResult> removal(
      ReconcileContext situation, RackTopology formation) {
    return formation.sets().stream()
        .filter(set -> set.surplus() > 0)
        .max(Comparator.comparingInt(RackStatefulSet::surplus))
        .map(
            set ->
                situation
                    .ledger()
                    .disruption()
                    .scaleDownRollback()
                    .map(ScaleDownPolicy::refused)
                    .orElseGet(() -> remove(situation, set)));
  }

  private static PolicyResult refused(ScaleDownRollback undone) {
    return new PolicyResult.Wait(
        new WaitReason(
            "ScaleDownRolledBack",
            undone.statefulSet()
                + " keeps "
                + undone.replicas()
                + " pods until spec changes, since records were missing with one less: "
                + undone.missing(),
            Optional.empty()));
  }

  private static PolicyResult remove(ReconcileContext situation, RackStatefulSet set) {
    return DisruptionPlanner.plan(
        situation,
        DisruptionRequest.scaleDown(set.name(), set.replicas(), set.lastPod()),
        "the removal of " + set.lastPod(),
        List.of(rescale(set, set.replicas() - 1, set.lastPod() + " leaves")));
  }

  private static Step rescale(RackStatefulSet set, int replicas, String why) {
    return new Step.Scale(
        set.object().ref(),
        set.replicas(),
        replicas,
        new WritePrecondition(set.object().uid(), set.object().version()),
        why);
  }
}
