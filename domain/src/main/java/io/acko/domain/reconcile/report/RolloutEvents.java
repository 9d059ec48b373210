package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.facts.RestartDowntime;
import io.acko.domain.disruption.tracking.DisruptionProgress;
import io.acko.domain.failure.LastResort;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.storage.DeletedRecords;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.Journal;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import io.acko.domain.status.ScaleDownRollback;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates the events of rolling restarts, scale-downs and dynamic configuration rollbacks. */
public final class RolloutEvents {
  /**
   * The waits that get no "deferred" event, because they occur in every rollout or have their own
   * event.
   */
  private static final Set<Reason> NOT_A_DEFERRAL =
      Set.of(
          Reason.UPDATED_POD_NOT_READY,
          Reason.GENERATION_NOT_OBSERVED,
          Reason.STATEFUL_SET_NOT_OBSERVED,
          Reason.EVICTION_WOULD_LOSE_DATA,
          Reason.RESTART_FAILED);

  private RolloutEvents() {}

  /** Returns the event for the first pod of a rolling restart. */
  public static Optional<ClusterEvent> started(StatusInput input, ClusterStatus after) {
    if (restartOnlyIn(after, input.before()).isEmpty()) {
      return Optional.empty();
    }
    String downtime =
        RestartDowntime.describe(input.observed().resource(), input.operatorState().disruption())
            .map(text -> ". " + text)
            .orElse("");
    return MilestoneTracker.startedRestart(input)
        .map(reason -> "Rolling restart started: " + reason.text() + downtime)
        .map(
            text ->
                EventFactory.transition(
                    Severity.NORMAL, "RollingRestartStarted", text, input.before()));
  }

  /** Returns the warnings that a restarted or restored pod can bring deleted records back. */
  public static List<ClusterEvent> deletedRecords(ObservedCluster observed, ClusterStatus after) {
    ClusterStatus before = observed.status();
    List<ClusterEvent> events = new ArrayList<>(RefillEvents.skipped(observed, after));
    restartOnlyIn(after, before)
        .map(_ -> withReturningDeletes(observed, after))
        .filter(namespaces -> !namespaces.isEmpty())
        .map(
            namespaces ->
                "Namespace %s has had deletes or truncations, and its pods cannot start empty in this restart, so %s. For what a pod needs to start empty, run acko explain DeletedRecordsMayReturn"
                    .formatted(String.join(", ", namespaces), LastResort.DELETES_RETURN))
        .map(
            text ->
                EventFactory.transition(Severity.WARNING, "DeletedRecordsMayReturn", text, before))
        .ifPresent(events::add);
    undoneScaleDown(observed, after).map(RolloutEvents::rolledBack).ifPresent(events::add);
    return events;
  }

  private static List<String> withReturningDeletes(ObservedCluster observed, ClusterStatus after) {
    ClusterSpec applied = observed.resource().appliedSpec().orElse(observed.spec());
    DeleteHistory history = after.operatorState().disruption().deletes();
    return DeletedRecords.inOldFiles(
            applied, observed.spec(), observed.names(), after.operatorState().operation())
        .stream()
        .filter(name -> DeletedRecords.wouldReturn(observed, history, name))
        .toList();
  }

  /** Returns the other events for the transition between two statuses. */
  static List<ClusterEvent> of(ClusterStatus before, ClusterStatus after) {
    List<ClusterEvent> events = new ArrayList<>(RefillEvents.of(before, after).stream().toList());
    restartOnlyIn(before, after)
        .map(
            start ->
                ClusterEvent.normal(
                    "RollingRestartCompleted", "Rolling restart completed", "restarted/" + start))
        .ifPresent(events::add);
    Optional<String> deferral = deferralReason(after);
    if (deferral.isPresent() && !deferral.equals(deferralReason(before))) {
      blocked(after)
          .filter(wait -> !wait.needsPerson())
          .map(
              wait ->
                  EventFactory.transition(
                      Severity.NORMAL,
                      deferral.get(),
                      wait.message() + wait.advice().referral(),
                      before))
          .ifPresent(events::add);
    }
    // A trial of the circuit breaker repeats no warning.
    if (isRollingBack(after) && !isRollingBack(before) && before.breaker().opening().isEmpty()) {
      events.add(
          EventFactory.transition(
              Severity.WARNING,
              "DynamicConfigRollback",
              "Restoring the previous configuration values, because set-config failed or the spec changed before all nodes had the new values",
              before));
    }
    Optional<ScaleDownRollback> rollback = after.operatorState().disruption().scaleDownRollback();
    if (!rollback.equals(before.operatorState().disruption().scaleDownRollback())) {
      rollback.map(RolloutEvents::rolledBack).ifPresent(events::add);
    }
    return events;
  }

  /**
   * Returns the event reason if a safety check defers a rolling restart or a scale-down.
   *
   * <p>After each pod, the operator waits for the cluster to recover. That wait does not count as a
   * deferral, because reporting it would cost one more write per pod.
   */
  static Optional<String> deferralReason(ClusterStatus status) {
    DisruptionState state = status.operatorState().disruption();
    boolean recovering =
        !state.journal().active().isEmpty()
            || (status.milestones().restartStart().isPresent() && !state.lostNodes().isEmpty());
    if (blocked(status).isEmpty()
        || recovering
        || status.operatorState().dynamicConfig().isPresent()) {
      return Optional.empty();
    }
    return switch (status.phase().orElse(ClusterPhase.IN_PROGRESS)) {
      case ROLLING_RESTART -> Optional.of("RollingRestartDeferred");
      case SCALING_DOWN -> Optional.of("ScaleDownDeferred");
      default -> Optional.empty();
    };
  }

  private static Optional<Problem> blocked(ClusterStatus status) {
    return status.problems().stream()
        .filter(problem -> problem.condition() == ConditionType.DISRUPTION_BLOCKED)
        .filter(problem -> !NOT_A_DEFERRAL.contains(problem.reason()))
        .findFirst();
  }

  /**
   * Returns the start time of the rolling restart in {@code status}, if {@code other} has no
   * rolling restart. With {@code (after, before)} this finds a restart that has just begun, and
   * with {@code (before, after)} a restart that has just ended.
   */
  private static Optional<Instant> restartOnlyIn(ClusterStatus status, ClusterStatus other) {
    return status
        .milestones()
        .restartStart()
        .filter(_ -> other.milestones().restartStart().isEmpty());
  }

  private static ClusterEvent rolledBack(ScaleDownRollback rollback) {
    return ClusterEvent.warning(
        Reason.SCALE_DOWN_ROLLED_BACK.text(),
        "%s is scaled up again, because the cluster needs the removed pod: %s. A pod that returns with its PVC can bring back deleted records; delete them again, then run acko restart --refill"
            .formatted(rollback.statefulSet(), rollback.missing()),
        "undone/" + rollback.generation() + "/" + rollback.replicas());
  }

  /**
   * Finds a scale-down that has ended although its pod is still needed as a member. The stored
   * status may not show yet that it has started, so the StatefulSet decides that.
   */
  private static Optional<ScaleDownRollback> undoneScaleDown(
      ObservedCluster observed, ClusterStatus after) {
    DisruptionState state = after.operatorState().disruption();
    Journal stored = observed.storedState().journal();
    return stored
        .scaleDown()
        .or(
            () ->
                stored.entries().stream()
                    .filter(Disruption::isScaleDown)
                    .filter(entry -> DisruptionProgress.hasStarted(entry, observed))
                    .findFirst())
        .filter(removal -> removal.wasReady() && state.journal().scaleDown().isEmpty())
        .map(removal -> (DisruptionType.ScaleDown) removal.type())
        .filter(
            removal ->
                state.scaleDownRollback().isEmpty()
                    && state.replicasOf(removal.statefulSet()) >= removal.replicas())
        .map(
            removal ->
                new ScaleDownRollback(
                    removal.statefulSet(),
                    removal.replicas(),
                    "that pod may have the last current copies of some records",
                    after.observedGeneration()));
  }

  private static boolean isRollingBack(ClusterStatus status) {
    return status
        .operatorState()
        .dynamicConfig()
        .filter(rollout -> rollout.stage() != DynamicConfigRollout.Stage.APPLYING)
        .isPresent();
  }
}
