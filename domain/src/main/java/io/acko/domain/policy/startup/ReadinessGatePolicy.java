package io.acko.domain.policy.startup;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedMigrations;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Sets the readiness gate condition of pods that have joined the majority cluster and received
 * their data. A new pod does not wait for it, but its readiness probe fails once it is cleared.
 *
 * <p>An isolated node passes every probe, but its clients read nothing and their writes are
 * discarded later. The condition is cleared only for a node known to be outside the majority, never
 * for migrations or missing responses, which could empty the Service of a healthy database. This
 * policy also runs while the cluster is paused or the circuit breaker is open.
 */
public final class ReadinessGatePolicy implements ReconcilePolicy {
  /** The reason that ACKO uses. */
  private static final String READY = "AerospikeReady";

  private static final String NOT_IN_CLUSTER = "NotInCluster";

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    MajorityCluster majority = MajorityCluster.of(context.observed());
    return PolicyResult.of(
        context.observed().pods().stream()
            .filter(pod -> pod.readiness().hasGate())
            .filter(ObservedPod::isServerReady)
            .flatMap(pod -> update(context, majority, pod).stream())
            .toList());
  }

  /**
   * Returns the step that changes the condition; empty if it is correct or the state is unknown.
   */
  private static Optional<WriteStep> update(
      ReconcileContext context, MajorityCluster majority, ObservedPod pod) {
    Optional<AerospikeNodeInfo> node = context.observed().node(pod.name()).known();
    boolean satisfied = pod.readiness().gateSatisfied();
    if (node.filter(one -> majority.excludes(one.membership())).isPresent()) {
      // A pod that started while the operator was stopped is ready without the condition.
      return satisfied || (pod.ready() && pod.readiness().gateOpen())
          ? Optional.of(setCondition(context, pod, false))
          : Optional.empty();
    }
    return node.filter(one -> !satisfied && majority.includes(one.membership()))
        .filter(one -> hasItsRecords(one.migrations()) || one.holdsMigrations())
        .map(_ -> setCondition(context, pod, true));
  }

  /**
   * Required only to set the condition. In later migrations, the other nodes serve the missing
   * data. They also do during a hold, which can last for days.
   */
  private static boolean hasItsRecords(ObservedMigrations migrations) {
    return migrations.allowed().is(true)
        && migrations.partitionsRemaining().is(0L)
        && migrations
            .partitionGeneration()
            .known()
            .filter(generation -> generation >= 0)
            .isPresent();
  }

  private static WriteStep setCondition(
      ReconcileContext context, ObservedPod pod, boolean satisfied) {
    return new WriteStep.SetReadinessGate(
        pod.name(),
        satisfied,
        satisfied ? READY : NOT_IN_CLUSTER,
        satisfied
            ? ""
            : "The Aerospike node is not in the same cluster as the majority of the pods",
        context.now().truncatedTo(ChronoUnit.SECONDS),
        pod.uid());
  }
}
