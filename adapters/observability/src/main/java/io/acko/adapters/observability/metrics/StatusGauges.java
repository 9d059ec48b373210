package io.acko.adapters.observability.metrics;

import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.MigrationStatus;
import java.time.Duration;
import java.time.Instant;

/** What a cluster's status says, in numbers. */
final class StatusGauges {
  private final ClusterSeries series;

  StatusGauges(ClusterSeries series) {
    this.series = series;
  }

  void show(ClusterKey key, ClusterStatus status, Instant at) {
    series.set(Metric.PHASE, key, status.phase().map(StatusGauges::number).orElse(0));
    series.set(Metric.READY_PODS, key, status.size());
    series.set(Metric.SERVER_SIZE, key, status.aerospikeClusterSize().orElse(0));
    series.set(
        Metric.MIGRATING,
        key,
        status.migration().map(MigrationStatus::remainingPartitions).orElse(0L));
    status
        .lastReconcileTime()
        .ifPresent(
            changed -> series.set(Metric.STATUS_CHANGED, key, (double) changed.getEpochSecond()));
    series.set(Metric.PAUSED_FOR, key, pausedFor(status, at).toMillis() / 1e3);
    showConditions(key, status);
  }

  private void showConditions(ClusterKey key, ClusterStatus status) {
    for (ConditionType type : ConditionType.values()) {
      status
          .condition(type)
          .ifPresentOrElse(
              condition ->
                  series.set(Metric.CONDITION, key, number(condition.truth()), type.text()),
              () -> series.drop(Metric.CONDITION, key, type.text()));
    }
  }

  private static int number(Condition.Status truth) {
    return switch (truth) {
      case TRUE -> 1;
      case FALSE -> 0;
      case UNKNOWN -> -1;
    };
  }

  private static Duration pausedFor(ClusterStatus status, Instant at) {
    return status
        .condition(ConditionType.RECONCILIATION_PAUSED)
        .filter(condition -> condition.truth() == Condition.Status.TRUE)
        .map(condition -> Duration.between(condition.since(), at))
        .orElse(Duration.ZERO);
  }

  /** The peer's numbers, which dashboards rely on; they are not the order of the enum by right. */
  static int number(ClusterPhase phase) {
    return switch (phase) {
      case IN_PROGRESS -> 1;
      case COMPLETED -> 2;
      case ERROR -> 3;
      case SCALING_UP -> 4;
      case SCALING_DOWN -> 5;
      case WAITING_FOR_MIGRATION -> 6;
      case ROLLING_RESTART -> 7;
      case PAUSED -> 9;
      case DELETING -> 10;
      case BACKOFF_ACTIVE -> 11;
      case CONFIG_DEGRADED -> 12;
      case HIBERNATED -> 13;
    };
  }
}
