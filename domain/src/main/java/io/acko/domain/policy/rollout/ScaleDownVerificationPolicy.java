package io.acko.domain.policy.rollout;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.RecordCountCheck;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Reason;
import io.acko.domain.status.ScaleDownRollback;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the record counts before and after a scale-down. If records are missing, the removed pod
 * is restored with its PVC, which may hold their only replica.
 *
 * <p>If the counts match, the other Aerospike nodes get {@code tip-clear} and {@code
 * services-alumni-reset}. Without these commands, they would look for the removed node forever.
 *
 * <p>This policy runs before the restart policies, because a restart and the verification would
 * otherwise wait for each other.
 */
public final class ScaleDownVerificationPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return restore(context)
        .or(
            () ->
                context
                    .operatorState()
                    .journal()
                    .scaleDown()
                    .flatMap(scaleDown -> follow(context, scaleDown)))
        .orElseGet(PolicyResult.InSync::new);
  }

  /** Restores a pod whose removal lost records, regardless of the current spec. */
  private static Optional<PolicyResult> restore(ReconcileContext context) {
    RackTopology topology = context.topology();
    return context
        .operatorState()
        .disruption()
        .scaleDownRollback()
        .flatMap(
            rollback ->
                topology
                    .named(rollback.statefulSet())
                    .filter(set -> set.retainedReplicas() < rollback.replicas())
                    .map(
                        set ->
                            new PolicyResult.Apply(
                                List.of(set.scaleTo(rollback.replicas(), rollback.missing())))));
  }

  /**
   * Verifies the scale-down once the cluster is stable. Until then the policy does not return a
   * wait, because a wait would block the repair of pods.
   */
  private static Optional<PolicyResult> follow(ReconcileContext context, Disruption scaleDown) {
    return switch (DisruptionGuard.checkStable(context.safety())) {
      case SafetyResult.Unsafe _ -> Optional.empty();
      case SafetyResult.Safe _ ->
          Optional.of(
              missing(context, scaleDown)
                  .map(what -> rollBack(context, scaleDown, what))
                  .orElseGet(() -> clearSeeds(context, scaleDown)));
    };
  }

  /**
   * Describes the records that are missing after the scale-down; empty if there are none. If the
   * removed pod was not ready, nothing is compared, because its removal cannot change the record
   * counts.
   */
  private static Optional<String> missing(ReconcileContext context, Disruption scaleDown) {
    return scaleDown.wasReady()
        ? RecordCountCheck.missing(
            removal(scaleDown).recordCounts(), scaleDown.startTime(), context.safety())
        : Optional.empty();
  }

  private static PolicyResult rollBack(
      ReconcileContext context, Disruption scaleDown, String missing) {
    ScaleDownRollback rollback =
        new ScaleDownRollback(
            removal(scaleDown).statefulSet(),
            removal(scaleDown).replicas(),
            missing,
            context.resource().generation());
    return new PolicyResult.Wait(
        new WaitReason(
            Reason.RECORDS_MISSING,
            String.join(", ", scaleDown.pods().keySet())
                + " is being restored because records are missing after the scale-down: "
                + missing,
            Optional.empty()),
        Optional.of(
            context
                .operatorState()
                .withJournal(journal -> journal.without(scaleDown::equals))
                .withDisruption(state -> state.withScaleDownRollback(Optional.of(rollback)))));
  }

  private static PolicyResult clearSeeds(ReconcileContext context, Disruption scaleDown) {
    List<HostAndPort> seeds =
        scaleDown.pods().keySet().stream().flatMap(pod -> seeds(context, scaleDown, pod)).toList();
    WriteStep clearSeeds =
        new WriteStep.SendInfoCommands(
            context.names().self(),
            context.observed().servers(),
            List.of(new AdminCommand.TipClear(seeds), new AdminCommand.AlumniReset()));
    return new PolicyResult.Apply(
        Stream.concat(markStale(context, scaleDown), Stream.of(clearSeeds)).toList(),
        Optional.empty(),
        Optional.of(
            context.operatorState().withJournal(journal -> journal.without(scaleDown::equals))));
  }

  /**
   * Marks the removed pod's PVCs before the scale-down leaves the journal. Afterwards, only their
   * creation time would distinguish them from the PVCs of an unfinished scale-up, and a wrong clock
   * could let a new pod start on them.
   */
  private static Stream<WriteStep> markStale(ReconcileContext context, Disruption scaleDown) {
    return context.pvcs().all().stream()
        .filter(
            pvc ->
                scaleDown.pods().containsKey(pvc.pod())
                    && context.topology().forPod(pvc.pod()).isEmpty())
        .filter(pvc -> !pvc.isOfOtherCluster(context.resource().uid()))
        .map(Pvc::object)
        .filter(pvc -> !pvc.terminating() && !ClusterPvcs.isMarkedStale(pvc))
        .map(pvc -> WriteStep.Annotate.of(pvc, ObjectNames.STALE, "true"));
  }

  private static Stream<HostAndPort> seeds(
      ReconcileContext context, Disruption scaleDown, String pod) {
    Rack rack =
        context
            .topology()
            .named(removal(scaleDown).statefulSet())
            .flatMap(RackStatefulSet::rack)
            .orElse(Rack.IMPLICIT);
    int port = ServerConfig.of(context.spec(), rack).heartbeatPort();
    return context.names().podAddresses(pod).stream().map(host -> new HostAndPort(host, port));
  }

  private static DisruptionType.ScaleDown removal(Disruption scaleDown) {
    return (DisruptionType.ScaleDown) scaleDown.type();
  }
}
