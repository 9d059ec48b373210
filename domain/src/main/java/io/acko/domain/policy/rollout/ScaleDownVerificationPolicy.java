package io.acko.domain.policy.rollout;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.disruption.DisruptionGuard;
import io.acko.domain.disruption.RecordCountCheck;
import io.acko.domain.disruption.SafetyResult;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.ScaleDownProgress;
import io.acko.domain.status.ScaleDownRollback;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows a removal until the others are at rest without it, or undoes it. */
public final class ScaleDownVerificationPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    return putBack(situation)
        .or(
            () ->
                situation
                    .ledger()
                    .disruption()
                    .scaleDown()
                    .flatMap(left -> follow(situation, left)))
        .orElseGet(PolicyResult.InSync::new);
  }

  /** A pod whose leaving cost records comes back, whatever is wanted now. */
  private static Optional<PolicyResult> putBack(ReconcileContext situation) {
    RackTopology formation = RackTopology.of(situation.observed());
    return situation
        .ledger()
        .disruption()
        .scaleDownRollback()
        .flatMap(
            undone ->
                formation
                    .named(undone.statefulSet())
                    .filter(set -> set.held() < undone.replicas())
                    .map(set -> new PolicyResult.Apply(List.of(again(set, undone)))));
  }

  private static Step again(RackStatefulSet set, ScaleDownRollback undone) {
    return new Step.Scale(
        set.object().ref(),
        set.replicas(),
        undone.replicas(),
        new WritePrecondition(set.object().uid(), set.object().version()),
        undone.missing());
  }

  /** Nothing to say until the others are at rest: broken pods may have to be mended for that. */
  private static Optional<PolicyResult> follow(ReconcileContext situation, ScaleDownProgress left) {
    return switch (DisruptionGuard.rest(
        situation.observed(), situation.ledger(), situation.now())) {
      case SafetyResult.Unsafe _ -> Optional.empty();
      case SafetyResult.Safe _ ->
          Optional.of(
              missing(situation, left)
                  .map(what -> undo(situation, left, what))
                  .orElseGet(() -> forget(situation, left)));
    };
  }

  /** For the sake of a pod that did not serve nothing can be missing. */
  private static Optional<String> missing(ReconcileContext situation, ScaleDownProgress left) {
    return left.served()
        ? RecordCountCheck.missing(
            left.removal().records(), situation.observed(), situation.ledger(), situation.now())
        : Optional.empty();
  }

  private static PolicyResult undo(
      ReconcileContext situation, ScaleDownProgress left, String missing) {
    ScaleDownRollback undone =
        new ScaleDownRollback(
            left.removal().statefulSet(),
            left.removal().replicas(),
            missing,
            situation.resource().generation());
    return new PolicyResult.Wait(
        new WaitReason(
            "RecordsMissing",
            String.join(", ", left.pods().keySet()) + " comes back: " + missing,
            Optional.empty()),
        Optional.of(
            situation
                .ledger()
                .withDisruption(
                    state -> state.withoutScaleDown().withScaleDownRollback(Optional.of(undone)))));
  }

  private static PolicyResult forget(ReconcileContext situation, ScaleDownProgress left) {
    List<HostAndPort> seeds =
        left.pods().keySet().stream().flatMap(pod -> seeds(situation, left, pod)).toList();
    Step forget =
        new Step.SendInfoCommands(
            situation.names().self(),
            situation.observed().servers(),
            List.of(new AdminCommand.TipClear(seeds), new AdminCommand.AlumniReset()));
    return new PolicyResult.Apply(
        List.of(forget),
        Optional.empty(),
        Optional.of(situation.ledger().withDisruption(state -> state.withoutScaleDown())));
  }

  private static Stream<HostAndPort> seeds(
      ReconcileContext situation, ScaleDownProgress left, String pod) {
    Rack rack =
        RackTopology.of(situation.observed())
            .named(left.removal().statefulSet())
            .flatMap(RackStatefulSet::wanted)
            .orElse(Rack.IMPLICIT);
    int port = ServerConfig.of(situation.spec(), rack).heartbeatPort();
    return situation.names().podAddresses(pod).stream().map(host -> new HostAndPort(host, port));
  }
}
