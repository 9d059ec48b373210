package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.records.RecordLocations;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PodRestart;
import io.acko.domain.status.Refill;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the events of a refill: a restart in which the pod empties its storage and gets its
 * records from the other replicas. A refill keeps deleted records from returning, so a skipped or
 * abandoned one is a Warning.
 */
public final class RefillEvents {
  private static final String ABANDONED = "RefillAbandoned";

  private RefillEvents() {}

  /**
   * Returns the event for a refill command: the pod annotation with which the operator lets a pod
   * empty its storage, or makes the pod keep it. Any other step has no such event.
   */
  public static Optional<ClusterEvent> of(
      WriteStep step, ReconcileDecision decision, StatusFacts facts) {
    if (!(step instanceof WriteStep.Annotate command)
        || !command.annotation().equals(ObjectNames.REFILL_COMMAND)) {
      return Optional.empty();
    }
    if (command.value().isEmpty()) {
      return Optional.empty(); // The operator cleared the command of a pod copied by a tool.
    }
    ObservedCluster observed = decision.observed();
    DisruptionState state = observed.storedState().disruption();
    if (!command.value().equals(ObservedRefill.KEEP)) {
      return state
          .refill()
          .map(
              refill ->
                  event(
                      Severity.NORMAL,
                      "RefillAuthorized",
                      refill.withStage(Refill.Stage.AUTHORIZED)));
    }
    // With a history, the transitions of the status report a pod that keeps its storage. A cluster
    // that never formed has no records that could return.
    if (state.lastStable().isPresent()
        || facts.ofCurrentSpec().withOperatorState(decision.stateAlways()).neverFormed()) {
      return Optional.empty();
    }
    // The status may have been lost together with a pending refill. But clients can also have used
    // a cluster that was never stable, so the message names only what is known.
    return Optional.of(
        kept(
            command.target().name(),
            command.precondition().uid(),
            "the status has no record of a stable cluster"));
  }

  /** Returns the event for the transition between two statuses. */
  static Optional<ClusterEvent> of(ClusterStatus before, ClusterStatus after) {
    Optional<Refill> earlier = before.operatorState().disruption().refill();
    Optional<Refill> current = after.operatorState().disruption().refill();
    if (current.isEmpty() || earlier.equals(current)) {
      return Optional.empty();
    }

    Refill refill = current.get();
    return switch (refill.stage()) {
      case COMPLETED -> Optional.of(event(Severity.NORMAL, "RefillCompleted", refill));
      case ABANDONED -> Optional.of(event(Severity.WARNING, ABANDONED, refill));
      case PENDING, AUTHORIZED, REFILLING -> Optional.empty();
    };
  }

  /** Returns a warning for each pod that was due for a refill and was replaced without one. */
  static List<ClusterEvent> skipped(ObservedCluster observed, ClusterStatus after) {
    ClusterStatus before = observed.status();
    return after.restarts().stream()
        .filter(restart -> !before.restarts().contains(restart))
        .filter(restart -> observed.pod(restart.pod()).flatMap(ObservedPod::refill).isPresent())
        .filter(restart -> wasDue(restart, observed.spec(), before.operatorState()))
        .filter(restart -> !hasRefill(restart.pod(), before, after))
        .filter(restart -> !startsEmpty(restart, observed))
        .map(
            restart ->
                kept(
                    restart.pod(),
                    restart.uid(),
                    "its predecessor was not ready, or was deleted outside the operator"))
        .toList();
  }

  /**
   * Returns whether the replaced pod should have had a refill. That is the case if an on-demand
   * operation still had to restart it, or if the operator was restarting it under {@code
   * onPlannedRestart: Refill}.
   */
  private static boolean wasDue(
      PodRestart restart, ClusterSpec spec, PersistedOperatorState state) {
    Stream<Map<String, Uid>> requested =
        state.operation().filter(OperationState::isInProgress).stream()
            .map(OperationState::pendingPods);
    Optional<Disruption> refilling =
        spec.lifecycle().refillsOnRestart() ? state.journal().current() : Optional.empty();
    Stream<Map<String, Uid>> replaced = refilling.stream().map(Disruption::pods);
    return Stream.concat(requested, replaced)
        .flatMap(pods -> Stream.ofNullable(pods.get(restart.pod())))
        .anyMatch(uid -> !uid.equals(restart.uid()));
  }

  /**
   * Returns whether a refill of the pod had begun. Such a refill gets its own event, and is not
   * reported as skipped.
   */
  private static boolean hasRefill(String pod, ClusterStatus before, ClusterStatus after) {
    Optional<Uid> member =
        before.operatorState().disruption().lastStable().map(stable -> stable.pods().get(pod));
    Optional<Uid> requested =
        before.operatorState().operation().map(run -> run.pendingPods().get(pod));
    Optional<Uid> refilled = after.operatorState().disruption().refill().map(Refill::previous);
    return refilled.equals(member) || (refilled.isPresent() && refilled.equals(requested));
  }

  /** A pod that has lost its storage needs no refill, whatever the reason of its restart was. */
  private static boolean startsEmpty(PodRestart restart, ObservedCluster observed) {
    return RecordLocations.of(observed, observed.storedState()).startsEmpty(restart.pod());
  }

  private static ClusterEvent kept(String pod, Uid uid, String why) {
    return ClusterEvent.warning(
        ABANDONED,
        pod
            + " keeps its storage because "
            + why
            + ". Deleted records may return; delete them again, then run acko restart --refill",
        ABANDONED + "/" + uid.text());
  }

  private static ClusterEvent event(Severity severity, String reason, Refill refill) {
    return new ClusterEvent(
        severity, reason, refill.message(), reason + "/" + refill.previous().text());
  }
}
