package io.acko.domain.policy.rollout;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.disruption.DisruptionCheckResult;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.EffectClassifier;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.disruption.facts.RestartWitnesses;
import io.acko.domain.disruption.records.PodStorage;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.preflight.RestartPreflight;
import io.acko.domain.policy.preflight.SuccessorCheck;
import io.acko.domain.state.storage.EarlierConfigurations;
import io.acko.domain.state.storage.LocalPvcs;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans every disruption: a restart, repair, scale-down or hibernation. It relies on the cluster
 * key, an ID that the Aerospike nodes change whenever a node joins or leaves.
 *
 * <p>A policy calls {@link #plan} in each reconcile for as long as it needs the disruption, and
 * gets its steps back only after two phases:
 *
 * <ol>
 *   <li><b>Record.</b> If all safety checks pass, the disruption is written to the status with the
 *       UIDs of its pods, the cluster key and the time. No pod is touched. While it is recorded,
 *       the PDB blocks evictions.
 *   <li><b>Confirm.</b> A later reconcile runs all checks again. The steps are returned if the
 *       checks pass, the pod UIDs and the cluster key equal the recorded ones, and the delay in
 *       {@link io.acko.domain.disruption.ReconcileDelays} has elapsed. If a recorded value differs,
 *       the first phase starts again.
 * </ol>
 *
 * <p>The delay usually starts before the first phase, when the operator first reads the current
 * cluster key. In a rolling restart, the delay can thus elapse during the migrations that follow
 * the previous pod (ADR 0018). {@link DisruptionCheckResult} has the exceptions.
 *
 * <p>One check is not enough, because the other nodes report the old cluster key for up to 2.9 s
 * after a node has stopped. The record is kept in the status so that a new leader knows which pods
 * the previous one may have deleted.
 *
 * <p>In both phases, {@link SuccessorCheck} also checks that a restarted pod could start again.
 *
 * <p>A recorded disruption that is no longer requested, or no longer safe, is cancelled and then
 * fenced (ADR 0047), so that a delayed write cannot carry it out.
 *
 * <p>Fencing means changing the {@code resourceVersion} of the target objects, which makes the
 * delayed write fail its precondition.
 */
public final class DisruptionPlanner {
  private static final int MAX_REPORTED_BLOCKERS = 5;
  private static final Duration GENERATION_RECHECK = Duration.ofSeconds(1);

  private DisruptionPlanner() {}

  /**
   * Returns the steps if the disruption is approved, and otherwise the reason to wait.
   *
   * @param description the subject of status messages, such as "Restart of demo-0-1"
   * @param steps the writes that start the disruption
   */
  public static PolicyResult plan(
      ReconcileContext context,
      DisruptionRequest request,
      String description,
      List<WriteStep> steps) {
    DisruptionCheckResult result =
        DisruptionCheckResult.of(context.safety(), request, context.delays());
    if (!(result instanceof DisruptionCheckResult.Denied)) {
      Optional<PolicyResult> noSuccessor =
          SuccessorCheck.obstacle(context.observed(), request, description, context.now())
              .<PolicyResult>map(PolicyResult.Wait::new)
              .or(() -> RestartPreflight.untilPassed(context, request, description));
      if (noSuccessor.isPresent()) {
        return noSuccessor.get();
      }
    }
    return switch (result) {
      case DisruptionCheckResult.Granted _ -> start(context, request, steps);
      case DisruptionCheckResult.AwaitingConfirmation(
              PersistedOperatorState recorded,
              Duration remaining) ->
          new PolicyResult.Wait(
              new WaitReason(
                  Reason.CONFIRMING_STABILITY,
                  description
                      + " passed the safety checks and starts if they still pass after a short wait",
                  Optional.of(remaining)),
              Optional.of(recorded));
      case DisruptionCheckResult.Denied(List<FailedSafetyCheck> blockers) ->
          blocked(request, description, blockers);
    };
  }

  /**
   * Returns the step that restarts a pod, with its observed UID and version as preconditions. The
   * pod is deleted, because the operator's own PDB would block an eviction. With {@code disablePDB}
   * it is evicted, so that a PDB of the user is respected.
   */
  public static WriteStep restartStep(ReconcileContext context, ObservedPod pod, String reason) {
    return new WriteStep.RestartPod(
        pod.name(),
        WritePrecondition.of(pod),
        reason,
        context.spec().disruptionBudgetDisabled()
            ? WriteStep.RemovalMethod.EVICT
            : WriteStep.RemovalMethod.DELETE);
  }

  private static PolicyResult start(
      ReconcileContext context, DisruptionRequest request, List<WriteStep> steps) {
    List<WriteStep> all = new ArrayList<>(steps);
    if (request.type() instanceof DisruptionType.Restart) {
      all.addAll(0, hold(context, request));
      // The PVCs are deleted after the pods. Otherwise a pod whose deletion fails would keep
      // running on a terminating PVC.
      all.addAll(LocalPvcs.release(context.observed(), request.pods()));
    }
    all.addAll(0, prepareSuccessors(context, request));
    return new PolicyResult.Apply(
        List.copyOf(all),
        Optional.of(context.operatorState()),
        Optional.of(context.operatorState()));
  }

  /**
   * Returns the steps after which the successors of the pods start with the storage of the spec,
   * and find the witness of their restart. The replacement of a lost pod only ends a failure, so
   * that pod keeps its storage.
   */
  private static List<WriteStep> prepareSuccessors(
      ReconcileContext context, DisruptionRequest request) {
    List<String> switched =
        switch (request.type()) {
          case DisruptionType.Restart _ -> request.pods();
          case DisruptionType.Repair repair when !repair.replacesLostPod() ->
              request.pods().stream()
                  .filter(pod -> !new PodStorage(context.observed(), pod).isKeptInRepair())
                  .toList();
          case DisruptionType.Repair _, DisruptionType.ScaleDown _, DisruptionType.Hibernation _ ->
              List.of();
        };
    List<WriteStep> steps = new ArrayList<>();
    for (RackStatefulSet set : context.topology().statefulSets()) {
      EarlierConfigurations present = EarlierConfigurations.of(context.observed(), set.id());
      EarlierConfigurations next = present.replacing(switched);
      Optional<String> witness =
          RestartWitnesses.observe(context.safety(), set.id())
              .filter(_ -> RestartWitnesses.stillValid(context.safety(), set.id()).isEmpty())
              .map(RestartWitness::text);
      JsonObject entries =
          JsonObject.build()
              .putText(StartupFiles.RESTART_WITNESS, witness)
              .build()
              .overlaidBy(next.data());
      context
          .owned(context.names().configMap(set.id()))
          .filter(_ -> !next.equals(present) || witness.isPresent())
          .map(
              configMap ->
                  context.replaceData(
                      configMap, set.id(), configMap.body().map("data").overlaidBy(entries)))
          .ifPresent(steps::add);
    }
    return steps;
  }

  /**
   * Returns the step that makes the other Aerospike nodes hold (pause) migrations during the
   * restart, if they have no room for the pod's records. The pod's preStop hook also requests the
   * hold, but a failure of the hook would not stop the restart.
   */
  private static List<WriteStep> hold(ReconcileContext context, DisruptionRequest restart) {
    if (!MigrationHold.appliesTo(
        context.safety().with(EffectClassifier.classify(restart, context.safety())))) {
      return List.of();
    }
    // The hold lasts until the cluster has this size again. It is the size that the nodes report
    // now, so that the hold does not wait for a member that is already absent.
    return context.safety().nodes().stream()
        .flatMap(node -> node.membership().size().known().stream())
        .max(Comparator.naturalOrder())
        .map(MigrationRequest::holdUntil)
        .map(hold -> context.request(hold, (pod, _) -> !restart.pods().contains(pod)))
        .orElse(List.of());
  }

  private static PolicyResult blocked(
      DisruptionRequest request, String description, List<FailedSafetyCheck> blockers) {
    SafetyCheck first = blockers.getFirst().check();

    // The generation check passes once this reconcile has written the status. That write may not
    // trigger another reconcile, so a recheck is scheduled.
    Optional<Duration> recheck =
        first == SafetyCheck.GENERATION_OBSERVED
            ? Optional.of(GENERATION_RECHECK)
            : Optional.empty();
    return new PolicyResult.Wait(
        new WaitReason(
            new Problem(
                first.reason(),
                String.join(", ", request.pods()),
                summary(withoutPrematureConsent(blockers)).after(description + " is waiting: ")),
            recheck));
  }

  /**
   * While it is unknown whether a server still runs, omits the message that asks the user to accept
   * data loss. Accepting would not let the disruption start, and the server may turn out to have
   * lost nothing.
   */
  private static List<FailedSafetyCheck> withoutPrematureConsent(List<FailedSafetyCheck> blockers) {
    if (blockers.stream().noneMatch(one -> one.check() == SafetyCheck.STATE_KNOWN)) {
      return blockers;
    }
    return blockers.stream()
        .filter(one -> one.check() != SafetyCheck.LAST_COPY_KEPT)
        .filter(one -> one.check() != SafetyCheck.LOSSES_BELOW_REPLICATION_FACTOR)
        .toList();
  }

  /**
   * Joins the messages of the first few failures. One check can fail many times, and its messages
   * could hide the advice of other checks. The first few checks therefore get at least one message
   * each.
   */
  static Obstacle summary(List<FailedSafetyCheck> blockers) {
    Set<SafetyCheck> checks = EnumSet.noneOf(SafetyCheck.class);
    List<Obstacle> shown = new ArrayList<>();
    for (FailedSafetyCheck blocker : blockers) {
      // The first message of a check is shown unless too many other checks precede it. A further
      // message of the same check is shown only while the summary has room.
      int before = checks.add(blocker.check()) ? checks.size() - 1 : shown.size();
      if (before < MAX_REPORTED_BLOCKERS) {
        shown.add(blocker.obstacle());
      }
    }
    int more = blockers.size() - shown.size();
    if (more > 0) {
      shown.add(Obstacle.of("and " + more + " more"));
    }
    return Obstacle.joined(shown);
  }
}
