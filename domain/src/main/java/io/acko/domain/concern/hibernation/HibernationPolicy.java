package io.acko.domain.concern.hibernation;

import io.acko.domain.cluster.Uid;
import io.acko.domain.concern.Concern;
import io.acko.domain.concern.DisruptionPlanner;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Awaited;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.Step;
import io.acko.domain.disruption.DisruptionRequest;
import io.acko.domain.formation.Formation;
import io.acko.domain.formation.RackSet;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.ledger.Sleep;
import io.acko.domain.observation.NodeAddress;
import io.acko.domain.observation.ObservedPod;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Puts a cluster to sleep, and says when it is awake again; the workload makes its pods. */
public final class HibernationPolicy implements Concern {
  private static final Duration SOON = Duration.ofSeconds(1);

  /** Who was woken wakes to the end, whatever is wished by then. */
  @Override
  public Verdict examine(Situation situation) {
    if (situation.isAsleep()) {
      return follow(situation);
    }
    boolean wished = situation.resource().lifecycle().isHibernated();
    return situation
        .ledger()
        .hibernation()
        .filter(sleep -> !wished || hasSlept(situation, sleep))
        .map(sleep -> new Waking(situation, sleep).examine())
        .orElseGet(() -> wished ? begin(situation) : new Verdict.Satisfied());
  }

  /** Whether any of the pods that were to stop is no more. */
  private static boolean hasSlept(Situation situation, Sleep sleep) {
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
  private static Verdict begin(Situation situation) {
    Sleep sleep = asItIs(situation);
    boolean written =
        situation
            .ledger()
            .hibernation()
            .filter(one -> one.served().equals(sleep.served()))
            .isPresent();
    DisruptionRequest request =
        DisruptionRequest.hibernate(Formation.of(situation.observed()).pods());
    return switch (DisruptionPlanner.plan(situation, request, "hibernation", together(situation))) {
      case Verdict.Act act when written -> act;
      case Verdict.Act _ ->
          new Verdict.Hold(
              falling("all pods are about to stop", Optional.of(SOON)),
              Optional.of(situation.ledger().withHibernation(Optional.of(sleep))));
      case Verdict.Hold hold -> hold;
      case Verdict.Satisfied satisfied -> satisfied;
      case Verdict.Reject reject -> reject;
    };
  }

  private static Sleep asItIs(Situation situation) {
    Formation formation = Formation.of(situation.observed());
    TreeMap<String, Integer> replicas = new TreeMap<>();
    formation.sets().forEach(set -> replicas.put(set.name(), set.held()));
    TreeMap<String, Uid> served = new TreeMap<>();
    situation.observed().pods().stream()
        .filter(pod -> pod.isServerReady() && formation.pods().contains(pod.name()))
        .forEach(pod -> served.put(pod.name(), pod.uid()));
    return new Sleep(replicas, served, situation.now().truncatedTo(ChronoUnit.MILLIS));
  }

  /**
   * The servers are told to be all or none, so once one has stopped the others take no clients,
   * however long they are to wait for their own end.
   */
  private static List<Step> together(Situation situation) {
    List<NodeAddress> servers = situation.observed().servers();
    List<Step> steps = new ArrayList<>();
    if (servers.size() > 1) {
      steps.add(Waking.quorum(situation, servers, servers.size()));
    }
    steps.addAll(toZero(situation));
    return steps;
  }

  /** Whoever comes to a cluster that is half asleep goes on. */
  private static Verdict follow(Situation situation) {
    List<Step> steps = toZero(situation);
    if (!steps.isEmpty()) {
      Optional<Ledger> same = Optional.of(situation.ledger());
      return new Verdict.Act(steps, same, same);
    }
    List<String> left = situation.observed().pods().stream().map(ObservedPod::name).toList();
    return left.isEmpty()
        ? new Verdict.Satisfied()
        : new Verdict.Hold(falling("still stopping: " + String.join(", ", left), Optional.empty()));
  }

  private static List<Step> toZero(Situation situation) {
    return Formation.of(situation.observed()).sets().stream()
        .filter(set -> set.replicas() > 0)
        .map(HibernationPolicy::toZero)
        .toList();
  }

  private static Step toZero(RackSet set) {
    return new Step.Rescale(
        set.object().ref(),
        set.replicas(),
        0,
        new Precondition(set.object().uid(), set.object().version()),
        "the cluster is to hibernate");
  }

  private static Awaited falling(String what, Optional<Duration> recheck) {
    return new Awaited("FallingAsleep", what, recheck);
  }
}
