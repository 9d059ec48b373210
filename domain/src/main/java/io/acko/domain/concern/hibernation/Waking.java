package io.acko.domain.concern.hibernation;

import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Awaited;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.Step;
import io.acko.domain.disruption.Gate;
import io.acko.domain.disruption.GateState;
import io.acko.domain.formation.Formation;
import io.acko.domain.formation.RackSet;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.ledger.Sleep;
import io.acko.domain.observation.NodeAddress;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.server.ServerConfig;
import io.acko.domain.server.change.LiveCommand;
import io.acko.domain.server.info.NodeOrder;
import io.acko.domain.sleep.Quorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A cluster whose pods are wanted again, until all its servers are one cluster. */
record Waking(Situation situation, Sleep sleep) {
  /** For so long a pod without trouble may be on its way; consent does not overtake it. */
  private static final Duration STARTING = Duration.ofMinutes(10);

  private static final Duration RECHECK = Duration.ofMinutes(1);

  /** In no process a server has what it was not told. */
  private static final String UNTOLD = "untold";

  Verdict examine() {
    List<String> missing = Quorum.missing(situation.observed(), sleep);
    boolean back = Formation.of(situation.observed()).sets().stream().allMatch(Waking::isTold);
    return back && (sleep.served().isEmpty() || isWhole(missing) || mayGoWithout(missing))
        ? done()
        : waiting(missing);
  }

  private boolean isWhole(List<String> missing) {
    return missing.isEmpty()
        && Gate.rest(situation.observed(), situation.ledger(), situation.now())
            instanceof GateState.Open;
  }

  private boolean mayGoWithout(List<String> missing) {
    return mayLoseAll() && missing.stream().noneMatch(this::isStarting);
  }

  private boolean mayLoseAll() {
    return Gate.mayLoseAll(situation.observed(), situation.ledger(), situation.now());
  }

  private boolean isStarting(String name) {
    return situation
        .observed()
        .pod(name)
        .map(pod -> !pod.terminating() && pod.problem().isEmpty() && isNew(pod))
        .orElseGet(() -> isToBeMade(name));
  }

  private boolean isNew(ObservedPod pod) {
    return pod.readiness()
        .notReadySince()
        .filter(since -> !since.plus(STARTING).isAfter(situation.now()))
        .isEmpty();
  }

  private boolean isToBeMade(String name) {
    return Formation.of(situation.observed())
        .setOf(name)
        .filter(set -> !set.isSettled())
        .isPresent();
  }

  private static boolean isTold(RackSet set) {
    return set.replicas() >= set.held();
  }

  private Verdict waiting(List<String> missing) {
    String what =
        missing.isEmpty()
            ? "all servers are back and not yet one cluster at rest"
            : "no server takes clients before all are back, and these are not: "
                + missing.stream().map(this::told).collect(Collectors.joining(", "));
    return new Verdict.Hold(
        new Awaited("Waking", what, mayLoseAll() ? Optional.of(RECHECK) : Optional.empty()));
  }

  private String told(String name) {
    return situation
        .observed()
        .pod(name)
        .flatMap(ObservedPod::problem)
        .map(problem -> name + " (" + problem + ")")
        .orElse(name);
  }

  /**
   * Each may be without the others again. Those that were made since have to be known for what was
   * changed: should one's server start again, its file still has it wait for all. One that does not
   * serve cannot be told, and is made anew once it can be.
   */
  private Verdict done() {
    List<NodeAddress> servers = situation.observed().servers();
    List<Step> steps = new ArrayList<>();
    if (sleep.served().size() > 1) {
      if (!servers.isEmpty()) {
        steps.add(quorum(situation, servers, least()));
      }
      situation.observed().pods().stream()
          .filter(pod -> !pod.terminating())
          .filter(pod -> !pod.isServerReady() || !pod.uid().equals(sleep.served().get(pod.name())))
          .map(Waking::mark)
          .forEach(steps::add);
    }
    Ledger awake = situation.ledger().withHibernation(Optional.empty());
    return new Verdict.Act(steps, Optional.of(situation.ledger()), Optional.of(awake));
  }

  private static Step mark(ObservedPod pod) {
    Precondition seen = new Precondition(pod.uid(), pod.version());
    return pod.isServerReady()
        ? new Step.Mark(
            pod.name(),
            pod.revision().configHash(),
            pod.containers().containerRunId().orElse(""),
            seen)
        : new Step.Annotate(
            new ObjectRef(ObjectKind.POD, pod.name()), ObjectNames.CHANGED_IN, UNTOLD, seen);
  }

  private int least() {
    return situation.spec().racks().stream()
        .mapToInt(rack -> ServerConfig.of(situation.spec(), rack).leastServers())
        .max()
        .orElse(1);
  }

  /** Tells servers how many of them have to be together. */
  static Step quorum(Situation situation, List<NodeAddress> servers, int least) {
    LiveCommand command =
        new LiveCommand("set-config:context=service;" + Quorum.SETTING + "=" + least);
    return new Step.Instruct(
        situation.names().self(), servers, List.of(new NodeOrder.Change(command)));
  }
}
