package io.acko.domain.policy.startup;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedMigrations;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Step;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Tells Kubernetes which pods may be called ready, where their servers leave no doubt. */
public final class ReadinessGatePolicy implements ReconcilePolicy {
  /** The peer's word for it. */
  private static final String READY = "AerospikeReady";

  private static final String APART = "NotInCluster";

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    List<ObservedPod> gated =
        situation.observed().pods().stream().filter(pod -> pod.readiness().hasGate()).toList();
    return gated.isEmpty() ? new PolicyResult.InSync() : judge(situation, gated);
  }

  private static PolicyResult judge(ReconcileContext situation, List<ObservedPod> gated) {
    MajorityCluster company = MajorityCluster.of(situation.observed());
    return PolicyResult.of(
        gated.stream()
            .filter(ObservedPod::isServerReady)
            .flatMap(pod -> word(situation, company, pod).stream())
            .toList());
  }

  /** What is to be told of a pod; nothing where that is what was told, or where it is not known. */
  private static Optional<Step> word(
      ReconcileContext situation, MajorityCluster company, ObservedPod pod) {
    Optional<AerospikeNodeInfo> node = situation.observed().node(pod.name()).known();
    return pod.readiness().gateSatisfied()
        ? node.filter(one -> company.isSurelyWithout(one.membership()))
            .map(_ -> vouch(situation, pod, false))
        : node.filter(one -> company.includes(one.membership()))
            .filter(one -> hasItsRecords(one.migrations()))
            .map(_ -> vouch(situation, pod, true));
  }

  /** Asked before the first word only: later the others have what it has not yet. */
  private static boolean hasItsRecords(ObservedMigrations migrations) {
    return migrations.allowed().is(true)
        && migrations.partitionsRemaining().is(0L)
        && migrations
            .partitionGeneration()
            .known()
            .filter(generation -> generation >= 0)
            .isPresent();
  }

  private static Step vouch(ReconcileContext situation, ObservedPod pod, boolean holds) {
    return new Step.SetReadinessGate(
        pod.name(),
        holds,
        holds ? READY : APART,
        holds ? "" : "its server is not in the cluster of the others",
        situation.now().truncatedTo(ChronoUnit.SECONDS),
        pod.uid());
  }
}
