package io.acko.domain.policy.lifecycle;

import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.policy.rollout.DisruptionPlanner;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.HibernationProgress;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Hibernates a cluster: stops all pods together and keeps their PVCs. The policy also tracks the
 * resume, in which {@code StatefulSetPolicy} recreates the pods.
 *
 * <p>Hibernation starts only if the cluster is stable and its spec is rolled out. Its data must be
 * on PVCs, unless the user has accepted the loss. The operator first records the pods in the
 * status, so that they do not count as lost and the same number of pods returns.
 *
 * <p>While the pods stop or return, no Aerospike node accepts clients without the others. Otherwise
 * a client could update a record that only a stopped node stores, and a running node would create
 * it as a new record. When the stopped node returned, its older record would replace that
 * acknowledged write.
 */
public final class HibernationPolicy implements ReconcilePolicy {
  private static final Duration SOON = Duration.ofSeconds(1);

  /**
   * Starts or continues a hibernation or a resume. A resume always completes, even if hibernation
   * is requested again, because no safety checks cover stopping a partly started cluster.
   */
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    if (context.isHibernating()) {
      return follow(context);
    }
    boolean requested = context.resource().lifecycle().isHibernated();
    return context
        .operatorState()
        .hibernation()
        .filter(hibernation -> !requested || hasStopped(context, hibernation))
        .map(hibernation -> new ResumeFromHibernation(context, hibernation).evaluate())
        .orElseGet(() -> requested ? begin(context) : new PolicyResult.InSync());
  }

  /** Returns whether any of the recorded pods has been deleted or replaced. */
  private static boolean hasStopped(ReconcileContext context, HibernationState hibernation) {
    return !hibernation.memberPods().entrySet().stream()
        .allMatch(
            one ->
                context
                    .observed()
                    .pod(one.getKey())
                    .filter(pod -> pod.uid().equals(one.getValue()))
                    .isPresent());
  }

  /**
   * Starts a hibernation in two reconciles. The first records the pods in the status. The second
   * repeats the safety checks and stops the pods. The checks are repeated because a node that has
   * failed in between cannot receive the new min-cluster-size.
   */
  private static PolicyResult begin(ReconcileContext context) {
    if (!context.resource().hasStoppedForHibernation()
        && HibernationProgress.awaitsRollout(context.observed(), context.operatorState())) {
      // A rollout must finish first. Returning a wait here would block that rollout.
      return new PolicyResult.InSync();
    }
    HibernationState hibernation = snapshot(context);
    boolean written =
        context
            .operatorState()
            .hibernation()
            .filter(one -> one.memberPods().equals(hibernation.memberPods()))
            .isPresent();
    DisruptionRequest request = DisruptionRequest.hibernate(context.topology().pods());
    return switch (DisruptionPlanner.plan(context, request, "Hibernation", stopAll(context))) {
      case PolicyResult.Apply apply when written -> apply;
      case PolicyResult.Apply _ ->
          new PolicyResult.Wait(
              new WaitReason(Reason.HIBERNATING, "All pods are about to stop", Optional.of(SOON)),
              Optional.of(context.operatorState().withHibernation(Optional.of(hibernation))));
      case PolicyResult.Wait wait -> wait;
      case PolicyResult.InSync inSync -> inSync;
      case PolicyResult.Fail fail -> fail;
    };
  }

  private static HibernationState snapshot(ReconcileContext context) {
    RackTopology topology = context.topology();
    TreeMap<String, Integer> replicas = new TreeMap<>();
    topology.statefulSets().forEach(set -> replicas.put(set.name(), set.retainedReplicas()));
    TreeMap<String, Uid> memberPods = new TreeMap<>();
    context.observed().pods().stream()
        .filter(pod -> pod.isServerReady() && topology.pods().contains(pod.name()))
        .forEach(pod -> memberPods.put(pod.name(), pod.uid()));
    return new HibernationState(replicas, memberPods, context.now().truncatedTo(ChronoUnit.MILLIS));
  }

  /**
   * Returns the steps that stop all pods. With several servers, the first step raises
   * min-cluster-size to the number of servers. As soon as one server has stopped, the others then
   * refuse clients, however long they keep running.
   */
  private static List<WriteStep> stopAll(ReconcileContext context) {
    List<AerospikeEndpoint> servers = context.observed().servers();
    List<WriteStep> steps = new ArrayList<>();
    if (servers.size() > 1) {
      steps.add(ResumeFromHibernation.setMinClusterSize(context, servers, servers.size()));
    }
    steps.addAll(toZero(context));
    return steps;
  }

  /**
   * Continues a hibernation that has started: scales any remaining StatefulSet to 0, and waits
   * until all pods are gone.
   */
  private static PolicyResult follow(ReconcileContext context) {
    List<WriteStep> steps = toZero(context);
    if (!steps.isEmpty()) {
      Optional<PersistedOperatorState> same = Optional.of(context.operatorState());
      return new PolicyResult.Apply(steps, same, same);
    }
    List<String> left = context.observed().pods().stream().map(ObservedPod::name).toList();
    return left.isEmpty()
        ? new PolicyResult.InSync()
        : PolicyResult.waitFor(
            Reason.HIBERNATING, "Waiting for pods to terminate: " + String.join(", ", left));
  }

  private static List<WriteStep> toZero(ReconcileContext context) {
    return context.topology().statefulSets().stream()
        .filter(set -> set.replicas() > 0)
        .map(set -> set.scaleTo(0, "the cluster is hibernating"))
        .toList();
  }
}
