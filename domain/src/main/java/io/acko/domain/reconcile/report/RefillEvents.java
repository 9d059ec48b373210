package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Refill;
import java.util.Optional;

/** Reports the authorization, the progress and the end of a refill. */
final class RefillEvents {
  private static final String ABANDONED = "RefillAbandoned";

  private RefillEvents() {}

  /** Returns the event for a command that a pod has received. */
  static Optional<ClusterEvent> of(WriteStep.Annotate command, ObservedCluster observed) {
    DisruptionState state = observed.resource().status().operatorState().disruption();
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
    // Without a history, the status was lost, and with it any refill that was pending.
    return Optional.of(
            new ClusterEvent(
                Severity.WARNING,
                ABANDONED,
                command.target().name()
                    + " keeps its storage because the status was lost. Deleted records may return; delete them again, then run acko restart --refill",
                ABANDONED + "/" + command.precondition().uid().text()))
        .filter(_ -> state.lastStable().isEmpty());
  }

  /** Returns the event for the transition between two statuses. */
  static Optional<ClusterEvent> of(ClusterStatus before, ClusterStatus after) {
    Optional<Refill> earlier = before.operatorState().disruption().refill();
    return after
        .operatorState()
        .disruption()
        .refill()
        .filter(refill -> !earlier.equals(Optional.of(refill)))
        .flatMap(
            refill ->
                switch (refill.stage()) {
                  case COMPLETED -> Optional.of(event(Severity.NORMAL, "RefillCompleted", refill));
                  case ABANDONED -> Optional.of(event(Severity.WARNING, ABANDONED, refill));
                  case PENDING, AUTHORIZED, REFILLING -> Optional.empty();
                });
  }

  /** Returns the message of the condition Restarting, with the progress of the current refill. */
  static String withProgress(String message, PersistedOperatorState state) {
    return message.split("; ", 2)[0]
        + state
            .disruption()
            .refill()
            .filter(Refill::isInProgress)
            .map(refill -> "; " + refill.message())
            .orElse("");
  }

  private static ClusterEvent event(Severity severity, String reason, Refill refill) {
    return new ClusterEvent(
        severity, reason, refill.message(), reason + "/" + refill.previous().text());
  }
}
