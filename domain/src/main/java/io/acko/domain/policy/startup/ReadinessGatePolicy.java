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
 * Uses the readiness gate to keep clients away from an Aerospike node that is cut off from the
 * cluster. Such a node looks healthy, but its clients read nothing and their writes are discarded
 * later.
 *
 * <p>The policy sets the gate's condition to true once a pod has joined the majority of the nodes
 * and received its data. A new pod has no such condition yet, and can become ready without it. Its
 * readiness probe fails once the policy sets the condition to false.
 *
 * <p>The condition becomes false only if the node is known to be outside the majority. Migrations
 * or missing responses are not enough, because they could empty the Service of a healthy database.
 * The policy also runs while the cluster is paused or the circuit breaker is open.
 */
public final class ReadinessGatePolicy implements ReconcilePolicy {
  /**
   * The reason of the gate's condition when the pod is ready. The Go operator uses the same text.
   */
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
          ? Optional.of(setCondition(context, pod, /* satisfied= */ false))
          : Optional.empty();
    }
    return node.filter(one -> !satisfied && majority.includes(one.membership()))
        .filter(one -> hasItsRecords(one.migrations()) || one.holdsMigrations())
        .map(_ -> setCondition(context, pod, /* satisfied= */ true));
  }

  /**
   * Returns whether the node has finished its migrations. The condition normally becomes true only
   * after the migrations. Later migrations do not make it false, because the other nodes serve the
   * missing data. The policy does not wait for held (paused) migrations, because a hold can last
   * for days.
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
