package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.Closed;
import io.acko.domain.breaker.HalfOpen;
import io.acko.domain.breaker.Open;
import io.acko.domain.disruption.ForeignNodes;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.PendingDisruption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Which phase a cluster is in, and why, in one sentence. */
record PhaseCalculator(ClusterPhase phase, String reason) {
  private static final int REASON_BYTES = 256;

  static PhaseCalculator of(StatusInput result, ClusterHealth health) {
    PhaseCalculator told = tell(result, health);
    return new PhaseCalculator(told.phase, TextTruncation.cut(told.reason, REASON_BYTES));
  }

  private static PhaseCalculator tell(StatusInput result, ClusterHealth health) {
    if (result.course() instanceof ReconcileMode.Paused) {
      return new PhaseCalculator(ClusterPhase.PAUSED, "paused by the user");
    }
    return switch (result.breaker().state()) {
      case Open open -> new PhaseCalculator(ClusterPhase.BACKOFF_ACTIVE, open.message());
      case HalfOpen(Open opened) ->
          new PhaseCalculator(ClusterPhase.BACKOFF_ACTIVE, "on trial: " + opened.message());
      // After the backoff, and without a new failure, what the pass waits for is the news.
      case Closed closed when isBackingOff(closed, result.now()) ->
          new PhaseCalculator(ClusterPhase.IN_PROGRESS, "retrying: " + closed.message());
      case Closed _ -> progress(result, health);
    };
  }

  private static boolean isBackingOff(Closed closed, Instant now) {
    return closed.nextAttempt().filter(next -> next.isAfter(now)).isPresent();
  }

  private static PhaseCalculator progress(StatusInput result, ClusterHealth health) {
    List<WaitReason> awaited =
        result.course() instanceof ReconcileMode.Active(List<WaitReason> waits) ? waits : List.of();
    ClusterPhase busy = activity(result, health);
    if (!awaited.isEmpty()) {
      return new PhaseCalculator(busy, awaited.getFirst().message());
    }
    if (result.wrote()) {
      return new PhaseCalculator(busy, "bringing objects to the wanted state");
    }
    if (ClusterHealth.isAsleep(result.observed())) {
      return new PhaseCalculator(
          ClusterPhase.HIBERNATED,
          "no pod runs and claims keep the data, until spec.lifecycle.hibernated is removed");
    }
    if (!health.troubles().isEmpty()) {
      return new PhaseCalculator(busy, String.join("; ", health.troubles()));
    }
    if (!health.allPodsReady()) {
      return new PhaseCalculator(
          busy, "waiting for all pods to become ready" + behindGates(result.observed()));
    }
    if (health.unjudged().isPresent()) {
      return new PhaseCalculator(
          busy, "waiting for the controller of StatefulSet " + health.unjudged().get());
    }
    if (!health.outdated().isEmpty() || !health.configPending().isEmpty()) {
      return new PhaseCalculator(busy, "pods wait for a restart to take up the wanted revision");
    }
    return settling(result, health, busy);
  }

  private static PhaseCalculator settling(
      StatusInput result, ClusterHealth health, ClusterPhase busy) {
    if (health.disagreement().isPresent()) {
      String strangers =
          ForeignNodes.told(result.observed(), result.ledger(), result.now())
              .map(told -> "; " + told)
              .orElse("");
      return new PhaseCalculator(busy, health.disagreement().get() + strangers);
    }
    if (health.migrations().filter(left -> left == 0).isEmpty()) {
      return new PhaseCalculator(ClusterPhase.WAITING_FOR_MIGRATION, "partitions are migrating");
    }
    if (isUnfinished(result.ledger())
        || health.surplus() > 0
        || result.observed().resource().rests()) {
      return new PhaseCalculator(busy, "waiting for the servers to be seen at rest");
    }
    if (!health.remains().isEmpty()) {
      return new PhaseCalculator(
          busy,
          "waiting for what is left of a removed rack to go: "
              + String.join(", ", health.remains()));
    }

    return new PhaseCalculator(ClusterPhase.COMPLETED, "healthy and stable");
  }

  private static boolean isUnfinished(OperatorState ledger) {
    return !ledger.disruption().lostNodes().isEmpty()
        || ledger.disruption().scaleDown().isPresent()
        || !ledger.disruption().cancelled().isEmpty();
  }

  /** What the operator is about, whether it gets on with it or not. */
  private static ClusterPhase activity(StatusInput result, ClusterHealth health) {
    if (DynamicConfigFailure.of(result).isPresent()) {
      return ClusterPhase.CONFIG_DEGRADED;
    }
    if (result.ledger().disruption().scaleDown().isPresent()) {
      return ClusterPhase.SCALING_DOWN;
    }
    if (result.observed().resource().rests()) {
      return result.observed().resource().lifecycle().isHibernated()
          ? ClusterPhase.SCALING_DOWN
          : ClusterPhase.SCALING_UP;
    }
    Optional<DisruptionType> purpose =
        result.ledger().disruption().current().map(PendingDisruption::type);
    if (purpose.isPresent()) {
      return switch (purpose.get()) {
        case DisruptionType.ScaleDown _, DisruptionType.Hibernation _ -> ClusterPhase.SCALING_DOWN;
        case DisruptionType.Restart _, DisruptionType.Repair _ -> ClusterPhase.ROLLING_RESTART;
      };
    }
    if (growing(result, health)) {
      return ClusterPhase.SCALING_UP;
    }
    if (!health.outdated().isEmpty() || isOperating(result.ledger())) {
      return ClusterPhase.ROLLING_RESTART;
    }
    return health.surplus() > 0 || !health.remains().isEmpty()
        ? ClusterPhase.SCALING_DOWN
        : ClusterPhase.IN_PROGRESS;
  }

  static boolean isOperating(OperatorState ledger) {
    return ledger.operation().filter(OperationState::isUnderWay).isPresent();
  }

  private static boolean growing(StatusInput result, ClusterHealth health) {
    Optional<Integer> before =
        result.observed().resource().status().appliedSpec().flatMap(spec -> spec.integer("size"));
    return before.filter(size -> size < health.wanted()).isPresent();
  }

  /** A pod that serves and is not called ready looks well in every other list. */
  private static String behindGates(ObservedCluster observed) {
    String waiting =
        observed.pods().stream()
            .filter(ObservedPod::waitsForGate)
            .map(ObservedPod::name)
            .collect(Collectors.joining(", "));
    return waiting.isEmpty() ? "" : "; until they are members and have their records: " + waiting;
  }
}
