package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.DisruptionRequest;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ReschedulingCheck;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.DisruptionPlanner;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Moves pods off the nodes that the user lists, as far as the gate lets it. */
public final class NodeBlockListPolicy implements ReconcilePolicy {
  /** How soon it is asked again whether there is another node: no watch tells of nodes. */
  private static final Duration AGAIN = Duration.ofMinutes(1);

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    List<ObservedPod> stranded = stranded(situation);
    if (stranded.isEmpty()) {
      return new PolicyResult.InSync();
    }
    return stranded.stream()
        .filter(pod -> obstacle(situation, pod).isEmpty())
        .findFirst()
        .map(pod -> move(situation, pod))
        .orElseGet(() -> stay(situation, stranded.getFirst()));
  }

  /** Pods on listed nodes: those whose server is down first, in each rack the last first. */
  private static List<ObservedPod> stranded(ReconcileContext situation) {
    Set<String> blocked = situation.spec().blockedMachines();
    List<ObservedPod> all =
        RackTopology.of(situation.observed()).sets().stream()
            .flatMap(set -> set.pods().reversed().stream())
            .flatMap(name -> situation.observed().pod(name).stream())
            .filter(pod -> !pod.terminating() && pod.isOnAnyNodeOf(blocked))
            .toList();
    Optional<ObservedPod> down =
        all.stream().filter(pod -> pod.server().isKnownToBeDown()).findFirst();
    return down.map(List::of).orElse(all);
  }

  private static Optional<String> obstacle(ReconcileContext situation, ObservedPod pod) {
    Rack rack =
        RackTopology.of(situation.observed())
            .setOf(pod.name())
            .flatMap(RackStatefulSet::wanted)
            .orElse(Rack.IMPLICIT);
    return ReschedulingCheck.obstacle(situation.observed(), pod, rack);
  }

  private static PolicyResult move(ReconcileContext situation, ObservedPod pod) {
    boolean down = pod.server().isKnownToBeDown();
    String why =
        RestartReason.NODE_BLOCKED.text() + ": leaves node " + pod.nodeName().orElseThrow();
    return DisruptionPlanner.plan(
        situation,
        down
            ? DisruptionRequest.repair(pod.name(), RestartReason.NODE_BLOCKED)
            : DisruptionRequest.restart(List.of(pod.name()), RestartReason.NODE_BLOCKED),
        "the move of " + pod.name() + " off node " + pod.nodeName().orElseThrow(),
        List.of(DisruptionPlanner.restartStep(situation, pod, why)));
  }

  private static PolicyResult stay(ReconcileContext situation, ObservedPod pod) {
    return new PolicyResult.Wait(
        new WaitReason(
            "NoEligibleNode",
            pod.name()
                + " stays on node "
                + pod.nodeName().orElseThrow()
                + ", which is on the block list: "
                + obstacle(situation, pod).orElse(""),
            Optional.of(AGAIN)));
  }
}
