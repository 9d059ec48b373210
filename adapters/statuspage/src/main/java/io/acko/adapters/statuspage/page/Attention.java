package io.acko.adapters.statuspage.page;

import static io.acko.domain.status.ConditionType.DATA_AT_RISK;
import static io.acko.domain.status.ConditionType.DISRUPTION_BLOCKED;
import static io.acko.domain.status.ConditionType.DISRUPTION_OVERDUE;
import static io.acko.domain.status.ConditionType.DYNAMIC_CONFIG_DEGRADED;
import static io.acko.domain.status.ConditionType.STALLED;
import static io.acko.domain.status.ConditionType.STOP_WRITES;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.disruption.SafetyCheck;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** How much attention a cluster needs from the user, most urgent first. */
enum Attention {
  ACTION_REQUIRED("action required", "!"),
  PROGRESSING("progressing", "…"),
  DELETING("deleting", "×"),
  PAUSED("paused", "Ⅱ"),
  READY("ready", "✓");

  /** Conditions that stay true until the user acts. */
  private static final Set<ConditionType> NEEDS_USER =
      Set.of(STALLED, STOP_WRITES, DISRUPTION_OVERDUE, DYNAMIC_CONFIG_DEGRADED);

  /** Reasons for a blocked disruption that only the user can resolve. */
  private static final Set<String> REASONS_NEEDING_USER =
      Set.of(
          SafetyCheck.CANARY_APPROVED.reason(),
          SafetyCheck.REPLICA_AVAILABLE.reason(),
          SafetyCheck.BELOW_EVICTION_THRESHOLDS.reason(),
          SafetyCheck.LOSSES_BELOW_REPLICATION_FACTOR.reason(),
          SafetyCheck.UNREADY_POD_IGNORABLE.reason(),
          SafetyCheck.ISOLATED_NODE_EMPTY.reason(),
          SafetyCheck.LOST_SERVER_GONE.reason(),
          SafetyCheck.VOLUMES_EXCLUSIVE.reason(),
          SafetyCheck.WAS_REPLICATED.reason(),
          "RestartFailed",
          "RecordsMayBeLost");

  private final String text;
  private final String symbol;

  Attention(String text, String symbol) {
    this.text = text;
    this.symbol = symbol;
  }

  static Attention of(ClusterResource resource) {
    ClusterStatus status = resource.status();
    if (resource.deleting()) {
      return DELETING;
    }
    if (isTrue(status, ConditionType.RECONCILIATION_PAUSED)) {
      return PAUSED;
    }
    if (needsUser(status)) {
      return ACTION_REQUIRED;
    }
    boolean current = status.observedGeneration() == resource.generation();
    return current && isTrue(status, ConditionType.READY) ? READY : PROGRESSING;
  }

  private static boolean needsUser(ClusterStatus status) {
    return !(status.breaker().state() instanceof BreakerClosedState)
        || status.phase().equals(Optional.of(ClusterPhase.ERROR))
        || NEEDS_USER.stream().anyMatch(type -> isTrue(status, type))
        || Stream.of(DISRUPTION_BLOCKED, DATA_AT_RISK)
            .flatMap(type -> status.condition(type).stream())
            .anyMatch(condition -> REASONS_NEEDING_USER.contains(condition.reason()));
  }

  private static boolean isTrue(ClusterStatus status, ConditionType type) {
    return status
        .condition(type)
        .filter(condition -> condition.status() == Status.TRUE)
        .isPresent();
  }

  String text() {
    return text;
  }

  /** Distinguishes the levels for users who cannot see the colors. */
  String symbol() {
    return symbol;
  }

  String cssClass() {
    return "is-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
