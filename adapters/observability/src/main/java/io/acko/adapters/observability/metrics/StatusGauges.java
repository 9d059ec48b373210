package io.acko.adapters.observability.metrics;

import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.MigrationStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Exports a cluster's status as metrics. */
final class StatusGauges {
  private final ClusterSeries series;
  private final Map<ClusterKey, Instant> pausedSince = new ConcurrentHashMap<>();
  private final Map<ClusterKey, Set<String>> namespaces = new ConcurrentHashMap<>();

  StatusGauges(ClusterSeries series) {
    this.series = series;
  }

  void update(ClusterKey key, ClusterStatus status, Instant at) {
    series.set(Metric.PHASE, key, status.phase().map(StatusGauges::number).orElse(0));
    series.set(Metric.READY_PODS, key, status.size());
    series.set(Metric.AEROSPIKE_CLUSTER_SIZE, key, status.aerospikeClusterSize().orElse(0));
    series.set(
        Metric.MIGRATING,
        key,
        status.migration().map(MigrationStatus::remainingPartitions).orElse(0L));
    status
        .lastReconcileTime()
        .ifPresent(
            changed -> series.set(Metric.STATUS_CHANGED, key, (double) changed.getEpochSecond()));
    status
        .lastBackup()
        .ifPresentOrElse(
            last -> series.set(Metric.LAST_BACKUP, key, (double) last.startTime().getEpochSecond()),
            () -> series.remove(Metric.LAST_BACKUP, key));
    showPause(key, status, at);
    showConditions(key, status);
    showNamespaces(key, status);
  }

  private void showNamespaces(ClusterKey key, ClusterStatus status) {
    Set<String> before = namespaces.put(key, Set.copyOf(status.namespaces().keySet()));
    for (String name : before == null ? Set.<String>of() : before) {
      if (!status.namespaces().containsKey(name)) {
        series.remove(Metric.NAMESPACE_USED, key, name);
        series.remove(Metric.NAMESPACE_LIMIT, key, name);
      }
    }
    status
        .namespaces()
        .forEach(
            (name, one) -> {
              series.set(Metric.NAMESPACE_USED, key, one.usedPercent() / 100.0, name);
              series.set(Metric.NAMESPACE_LIMIT, key, one.limitPercent() / 100.0, name);
            });
  }

  private void showConditions(ClusterKey key, ClusterStatus status) {
    for (ConditionType type : ConditionType.values()) {
      status
          .condition(type)
          .ifPresentOrElse(
              condition ->
                  series.set(Metric.CONDITION, key, number(condition.status()), type.text()),
              () -> series.remove(Metric.CONDITION, key, type.text()));
    }
  }

  private static int number(Condition.Status truth) {
    return switch (truth) {
      case TRUE -> 1;
      case FALSE -> 0;
      case UNKNOWN -> -1;
    };
  }

  private void showPause(ClusterKey key, ClusterStatus status, Instant now) {
    Optional<Instant> since =
        status
            .condition(ConditionType.RECONCILIATION_PAUSED)
            .filter(condition -> condition.status() == Condition.Status.TRUE)
            .map(Condition::lastTransitionTime);
    series.set(Metric.PAUSED_SINCE, key, since.map(Instant::getEpochSecond).orElse(0L));
    if (since.isPresent()) {
      pausedSince.put(key, since.get());
      return;
    }
    Instant start = pausedSince.remove(key);
    if (start != null) {
      series.observe(Metric.PAUSED_DURATION, key, Duration.between(start, now).toMillis() / 1e3);
    }
  }

  void removeCluster(ClusterKey key) {
    namespaces.remove(key);
    pausedSince.remove(key);
  }

  /** Returns ACKO's number for a phase, which existing dashboards rely on. */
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
