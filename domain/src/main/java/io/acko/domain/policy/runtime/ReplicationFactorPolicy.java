package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.disruption.DisruptionGuard;
import io.acko.domain.disruption.DisruptionRequest;
import io.acko.domain.disruption.DisruptionStateTracker;
import io.acko.domain.disruption.OrphanNodes;
import io.acko.domain.disruption.SafetyResult;
import io.acko.domain.disruption.StalledMigrations;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.DisruptionPlanner;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sees to it that no server starts with another replication factor than the running ones have. */
public final class ReplicationFactorPolicy implements ReconcilePolicy {
  private static final Duration SOON = Duration.ofSeconds(5);

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    // What a template says of it is not known then; nothing is applied without it.
    if (situation.resource().template() instanceof TemplateResolution.Unavailable) {
      return new PolicyResult.InSync();
    }
    NodeReplicationFactors servers =
        new NodeReplicationFactors(situation, ReplicationFactors.of(situation.spec()));
    List<String> unknown = servers.unknown();
    List<AerospikeEndpoint> others = servers.others();
    boolean changes = servers.wouldStartOtherwise();
    if (changes && !unknown.isEmpty()) {
      return waiting(unknown);
    }
    if (!others.isEmpty()) {
      return tell(situation, servers, others);
    }
    return changes || !unknown.isEmpty() ? new PolicyResult.InSync() : settle(situation, servers);
  }

  private static PolicyResult waiting(List<String> unknown) {
    return new PolicyResult.Wait(
        new WaitReason(
            "ReplicationFactorUnknown",
            "the replication factor changes, and nothing is started before every running server"
                + " has the new one: "
                + String.join("; ", unknown.stream().limit(3).toList()),
            Optional.of(SOON)));
  }

  /** Nothing else in this pass: only reading back will tell whether they took it. */
  private static PolicyResult tell(
      ReconcileContext situation, NodeReplicationFactors servers, List<AerospikeEndpoint> others) {
    List<Step> steps =
        others.stream()
            .<Step>map(
                node ->
                    new Step.SendInfoCommands(
                        situation.names().self(), List.of(node), servers.orders(node.pod())))
            .toList();
    Optional<OperatorState> same =
        Optional.of(
            DisruptionStateTracker.withoutIdleWord(situation.ledger(), situation.observed()));
    return new PolicyResult.Apply(steps, same, same);
  }

  /** All servers have what is wanted, and so has every file. */
  private static PolicyResult settle(ReconcileContext situation, NodeReplicationFactors servers) {
    Optional<ObservedPod> shutOut =
        situation.observed().pods().stream()
            .filter(ObservedPod::isServerReady)
            .filter(pod -> OrphanNodes.isShutOut(situation.observed(), pod.name()))
            .findFirst();
    if (shutOut.isPresent()) {
      return makeAnew(situation, shutOut.get());
    }
    Optional<PolicyResult> thaw = thaw(situation);
    if (thaw.isPresent()) {
      return thaw.get();
    }
    return servers.goByOthers()
        ? new PolicyResult.Apply(
            List.of(
                new Step.SendInfoCommands(
                    situation.names().self(),
                    situation.observed().servers(),
                    List.of(new AdminCommand.Recluster()))))
        : new PolicyResult.InSync();
  }

  /**
   * Nobody else frees a cluster whose members met with unequal factors. The first is taken: the
   * principal is who has the highest id.
   */
  private static Optional<PolicyResult> thaw(ReconcileContext situation) {
    if (!StalledMigrations.isWhole(situation.observed(), situation.ledger(), situation.now())) {
      return Optional.empty();
    }
    ObservedPod first = situation.observed().pods().getFirst();
    DisruptionRequest request =
        DisruptionRequest.restart(List.of(first.name()), RestartReason.CONFIG_CHANGED);
    return switch (DisruptionGuard.examine(
        situation.observed(), situation.ledger(), request, situation.now())) {
      // What it would take may come by itself, and others must not wait for it here.
      case SafetyResult.Unsafe _ -> Optional.empty();
      case SafetyResult.Safe _ ->
          Optional.of(
              DisruptionPlanner.plan(
                  situation,
                  request,
                  "the restart of "
                      + first.name()
                      + ", without which nothing would migrate any more since replication factors"
                      + " were unequal,",
                  List.of(
                      DisruptionPlanner.restartStep(
                          situation, first, "frees a cluster in which nothing migrates"))));
    };
  }

  private static PolicyResult makeAnew(ReconcileContext situation, ObservedPod pod) {
    return DisruptionPlanner.plan(
        situation,
        DisruptionRequest.repair(pod.name(), RestartReason.CONFIG_CHANGED),
        "the repair of " + pod.name(),
        List.of(
            new Step.Delete(
                new ObjectRef(ObjectKind.POD, pod.name()),
                new WritePrecondition(pod.uid(), pod.version()),
                "was shut out of the cluster by unequal replication factors")));
  }
}
