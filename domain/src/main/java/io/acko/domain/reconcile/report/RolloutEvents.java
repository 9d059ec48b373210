package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.EvictionChecks;
import io.acko.domain.disruption.SafetyCheck;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.PossibleDataLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates the events of rolling restarts, scale-downs and dynamic configuration rollbacks. */
final class RolloutEvents {

  /** Reasons that occur in every rollout, or that have an event of their own. */
  private static final Set<String> NOT_A_DEFERRAL =
      Set.of(
          SafetyCheck.UPDATED_PODS_READY.reason(),
          SafetyCheck.GENERATION_OBSERVED.reason(),
          SafetyCheck.STATEFULSETS_OBSERVED.reason(),
          EvictionChecks.REASON,
          BlockedDisruption.RESTART_FAILED);

  private RolloutEvents() {}

  /** Returns the events for the transition between two statuses. */
  static List<ClusterEvent> of(ClusterStatus before, ClusterStatus after) {
    List<ClusterEvent> events = new ArrayList<>(RefillEvents.of(before, after).stream().toList());
    EventFactory.becameTrue(before, after, ConditionType.RESTARTING)
        .ifPresent(
            restarting ->
                events.add(
                    EventFactory.transition(
                        Severity.NORMAL,
                        EventFactory.RESTART_STARTED,
                        restarting.message(),
                        before)));
    EventFactory.becameTrue(after, before, ConditionType.RESTARTING)
        .ifPresent(
            ended ->
                events.add(
                    new ClusterEvent(
                        Severity.NORMAL,
                        "RollingRestartCompleted",
                        "Rolling restart completed",
                        "restarted/" + ended.lastTransitionTime())));
    deferralReason(after)
        .filter(reason -> !deferralReason(before).equals(Optional.of(reason)))
        .ifPresent(
            reason ->
                events.add(
                    EventFactory.transition(
                        Severity.WARNING,
                        reason,
                        after
                            .condition(ConditionType.DISRUPTION_BLOCKED)
                            .map(Condition::message)
                            .orElse(""),
                        before)));
    after
        .operatorState()
        .possibleDataLoss()
        .filter(loss -> isNew(loss, before))
        .ifPresent(
            loss ->
                events.add(
                    EventFactory.transition(
                        Severity.WARNING,
                        DataRisk.RECORDS_MAY_BE_LOST,
                        DataRisk.describe(loss),
                        before)));
    if (isRollingBack(after) && !isRollingBack(before)) {
      events.add(
          EventFactory.transition(
              Severity.WARNING,
              "DynamicConfigRollback",
              "Restoring the previous configuration values, because set-config failed or the spec changed before all nodes had the new values",
              before));
    }
    return events;
  }

  /**
   * Returns the event reason if a safety check defers a rolling restart or a scale-down.
   *
   * <p>The wait for the cluster to recover from the previous pod is not a deferral. It follows
   * every pod, so it would cost one more write per pod.
   */
  static Optional<String> deferralReason(ClusterStatus status) {
    DisruptionState state = status.operatorState().disruption();
    boolean recovering =
        !state.journal().active().isEmpty()
            || (status.trueCondition(ConditionType.RESTARTING).isPresent()
                && !state.lostNodes().isEmpty());
    boolean blocked =
        status
            .trueCondition(ConditionType.DISRUPTION_BLOCKED)
            .filter(condition -> !NOT_A_DEFERRAL.contains(condition.reason()))
            .isPresent();
    if (!blocked || recovering || status.operatorState().dynamicConfig().isPresent()) {
      return Optional.empty();
    }
    return status
        .phase()
        .filter(
            phase -> phase == ClusterPhase.ROLLING_RESTART || phase == ClusterPhase.SCALING_DOWN)
        .map(
            phase ->
                phase == ClusterPhase.ROLLING_RESTART
                    ? "RollingRestartDeferred"
                    : "ScaleDownDeferred");
  }

  private static boolean isNew(PossibleDataLoss loss, ClusterStatus before) {
    return before
        .operatorState()
        .possibleDataLoss()
        .map(PossibleDataLoss::time)
        .filter(loss.time()::equals)
        .isEmpty();
  }

  private static boolean isRollingBack(ClusterStatus status) {
    return status
        .operatorState()
        .dynamicConfig()
        .filter(rollout -> rollout.stage() != DynamicConfigRollout.Stage.APPLYING)
        .isPresent();
  }
}
