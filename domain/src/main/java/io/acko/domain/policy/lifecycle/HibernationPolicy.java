package io.acko.domain.policy.lifecycle;

import io.acko.domain.disruption.DisruptionRequest;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.DisruptionPlanner;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.OperatorState;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Puts a cluster to sleep, and says when it is awake again; the workload makes its pods. */
public final class HibernationPolicy implements ReconcilePolicy {
  private static final Duration SOON = Duration.ofSeconds(1);

  /** Who was woken wakes to the end, whatever is wished by then. */
  @Override
  public PolicyResult examine(ReconcileContext situation) {
    if (situation.isAsleep()) {
      return follow(situation);
    }
    boolean wished = situation.resource().lifecycle().isHibernated();
    return situation
        .ledger()
        .hibernation()
        .filter(sleep -> !wished || hasSlept(situation, sleep))
        .map(sleep -> new ResumeFromHibernation(situation, sleep).examine())
        .orElseGet(() -> wished ? begin(situation) : new PolicyResult.InSync());
  }

  /** Whether any of the pods that were to stop is no more. */
  private static boolean hasSlept(ReconcileContext situation, HibernationState sleep) {
    return !sleep.served().entrySet().stream()
        .allMatch(
            one ->
                situation
                    .observed()
                    .pod(one.getKey())
                    .filter(pod -> pod.uid().equals(one.getValue()))
                    .isPresent());
  }

  /**
   * Nothing is taken before the status says what there was, nor without the gate in that very pass:
   * whose server has gone since could not be told to wait for the others.
   */
  private static PolicyResult begin(ReconcileContext situation) {
    HibernationState sleep = asItIs(situation);
    boolean written =
        situation
            .ledger()
            .hibernation()
            .filter(one -> one.served().equals(sleep.served()))
            .isPresent();
    DisruptionRequest request =
        DisruptionRequest.hibernate(RackTopology.of(situation.observed()).pods());
    return switch (DisruptionPlanner.plan(situation, request, "hibernation", together(situation))) {
      case PolicyResult.Apply act when written -> act;
      case PolicyResult.Apply _ ->
          new PolicyResult.Wait(
              falling("all pods are about to stop", Optional.of(SOON)),
              Optional.of(situation.ledger().withHibernation(Optional.of(sleep))));
      case PolicyResult.Wait hold -> hold;
      case PolicyResult.InSync satisfied -> satisfied;
      case PolicyResult.Fail reject -> reject;
    };
  }

  private static HibernationState asItIs(ReconcileContext situation) {
    RackTopology formation = RackTopology.of(situation.observed());
    TreeMap<String, Integer> replicas = new TreeMap<>();
    formation.sets().forEach(set -> replicas.put(set.name(), set.held()));
    TreeMap<String, Uid> served = new TreeMap<>();
    situation.observed().pods().stream()
        .filter(pod -> pod.isServerReady() && formation.pods().contains(pod.name()))
        .forEach(pod -> served.put(pod.name(), pod.uid()));
    return new HibernationState(replicas, served, situation.now().truncatedTo(ChronoUnit.MILLIS));
  }

  /**
   * The servers are told to be all or none, so once one has stopped the others take no clients,
   * however long they are to wait for their own end.
   */
  private static List<Step> together(ReconcileContext situation) {
    List<AerospikeEndpoint> servers = situation.observed().servers();
    List<Step> steps = new ArrayList<>();
    if (servers.size() > 1) {
      steps.add(ResumeFromHibernation.quorum(situation, servers, servers.size()));
    }
    steps.addAll(toZero(situation));
    return steps;
  }

  /** Whoever comes to a cluster that is half asleep goes on. */
  private static PolicyResult follow(ReconcileContext situation) {
    List<Step> steps = toZero(situation);
    if (!steps.isEmpty()) {
      Optional<OperatorState> same = Optional.of(situation.ledger());
      return new PolicyResult.Apply(steps, same, same);
    }
    List<String> left = situation.observed().pods().stream().map(ObservedPod::name).toList();
    return left.isEmpty()
        ? new PolicyResult.InSync()
        : new PolicyResult.Wait(
            falling("still stopping: " + String.join(", ", left), Optional.empty()));
  }

  private static List<Step> toZero(ReconcileContext situation) {
    return RackTopology.of(situation.observed()).sets().stream()
        .filter(set -> set.replicas() > 0)
        .map(HibernationPolicy::toZero)
        .toList();
  }

  private static Step toZero(RackStatefulSet set) {
    return new Step.Scale(
        set.object().ref(),
        set.replicas(),
        0,
        new WritePrecondition(set.object().uid(), set.object().version()),
        "the cluster is to hibernate");
  }

  private static WaitReason falling(String what, Optional<Duration> recheck) {
    return new WaitReason("Hibernating", what, recheck);
  }
}
