package io.acko.bootstrap.board;

import static io.acko.domain.status.ConditionType.CONFIG_DEGRADED;
import static io.acko.domain.status.ConditionType.DATA_AT_RISK;
import static io.acko.domain.status.ConditionType.DISRUPTION_HELD;
import static io.acko.domain.status.ConditionType.DISRUPTION_OVERDUE;
import static io.acko.domain.status.ConditionType.STALLED;

import io.acko.domain.breaker.Closed;
import io.acko.domain.disruption.GateRule;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition.Truth;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Phase;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** How a cluster stands for who has a second, those first that wait for a person. */
enum Standing {
  YOUR_TURN("your turn", "!"),
  AT_WORK("at work", "…"),
  LEAVING("being deleted", "×"),
  PAUSED("paused", "Ⅱ"),
  READY("ready", "✓");

  /** True when somebody has to do something, however long one waits. */
  private static final Set<ConditionType> CALLS =
      Set.of(STALLED, DISRUPTION_OVERDUE, CONFIG_DEGRADED);

  /** Reasons to wait that only a person's word or deed ends. */
  private static final Set<String> ANSWERED_BY_PEOPLE =
      Set.of(
          GateRule.CANARY_RELEASED.reason(),
          GateRule.COPIES_REMAIN.reason(),
          GateRule.LOSSES_BEARABLE.reason(),
          GateRule.BROKEN_LEAVES_BY_CONSENT.reason(),
          GateRule.STRAY_HAS_NOTHING.reason(),
          "RestartFailed",
          "RecordsMayBeLost");

  private final String text;
  private final String sign;

  Standing(String text, String sign) {
    this.text = text;
    this.sign = sign;
  }

  static Standing of(ClusterResource resource) {
    ClusterStatus status = resource.status();
    if (resource.deleting()) {
      return LEAVING;
    }
    if (isTrue(status, ConditionType.PAUSED)) {
      return PAUSED;
    }
    if (isStuck(status)) {
      return YOUR_TURN;
    }
    boolean told = status.observedGeneration() == resource.generation();
    return told && isTrue(status, ConditionType.READY) ? READY : AT_WORK;
  }

  private static boolean isStuck(ClusterStatus status) {
    return !(status.breaker().state() instanceof Closed)
        || status.phase().equals(Optional.of(Phase.ERROR))
        || CALLS.stream().anyMatch(type -> isTrue(status, type))
        || Stream.of(DISRUPTION_HELD, DATA_AT_RISK)
            .flatMap(type -> status.condition(type).stream())
            .anyMatch(one -> ANSWERED_BY_PEOPLE.contains(one.reason()));
  }

  private static boolean isTrue(ClusterStatus status, ConditionType type) {
    return status.condition(type).filter(one -> one.truth() == Truth.TRUE).isPresent();
  }

  String text() {
    return text;
  }

  /** What tells it from the others without colour. */
  String sign() {
    return sign;
  }

  /** The class of whatever bears its colour. */
  String kind() {
    return "is-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
