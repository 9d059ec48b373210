package io.acko.adapters.observability.metrics;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.LastBackup;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Exports a cluster's status as metrics. */
final class StatusGauges {
  private static final Pattern READY_OF_DESIRED = Pattern.compile("\\d+/(\\d{1,9})");

  private final ClusterSeries series;
  private final Map<ClusterKey, Instant> pausedSince = new ConcurrentHashMap<>();

  StatusGauges(ClusterSeries series) {
    this.series = series;
  }

  void update(ClusterKey key, ClusterStatus status, List<ObservedPod> pods, Instant at) {
    series.set(Metric.PHASE, key, status.phase().map(StatusGauges::number).orElse(0));
    series.set(Metric.READY_PODS, key, status.size());
    desiredPods(status).ifPresent(desired -> series.set(Metric.DESIRED_PODS, key, desired));
    series.set(Metric.AEROSPIKE_CLUSTER_SIZE, key, status.aerospikeClusterSize().orElse(0));
    series.set(
        Metric.MIGRATING,
        key,
        status.migration().map(MigrationStatus::remainingPartitions).orElse(0L));
    status
        .lastReconcileTime()
        .ifPresent(
            changed -> series.set(Metric.STATUS_CHANGED, key, (double) changed.getEpochSecond()));
    series.setTime(Metric.LAST_BACKUP, key, status.lastBackup().map(LastBackup::startTime));
    showPause(key, status, at);
    showAll(
        Metric.CONDITION,
        key,
        status.conditionList(),
        condition -> List.of(condition.type().text()),
        condition -> number(condition.status()));
    showAll(
        Metric.PROBLEM,
        key,
        status.problems(),
        problem -> List.of(problem.reason().text(), problem.severity().text()),
        _ -> 1);
    showAll(Metric.SERVER, key, pods, pod -> labels(pod, status), _ -> 1);
    showNamespaces(Metric.NAMESPACE_USED, key, status, usage -> usage.usedPercent() / 100.0);
    showNamespaces(Metric.NAMESPACE_LIMIT, key, status, usage -> usage.limitPercent() / 100.0);
    showNamespaces(Metric.NAMESPACE_RECORDS, key, status, NamespaceStatus::records);
    showNamespaces(Metric.NAMESPACE_MIGRATING, key, status, NamespaceStatus::migratingPartitions);
  }

  /**
   * Returns the desired number of pods from {@code status.health}, such as 3 for {@code 2/3}.
   * Unlike {@code spec.size}, this ignores a rejected edit and is 0 during hibernation.
   */
  private static Optional<Integer> desiredPods(ClusterStatus status) {
    Matcher health = READY_OF_DESIRED.matcher(status.health());
    return health.matches() ? Optional.of(Integer.parseInt(health.group(1))) : Optional.empty();
  }

  private static List<String> labels(ObservedPod pod, ClusterStatus status) {
    Optional<String> version =
        Optional.ofNullable(status.pods().get(pod.name())).flatMap(PodStatus::serverVersion);
    return List.of(pod.name(), pod.nodeName().orElse(""), version.orElse(""));
  }

  private void showNamespaces(
      Metric metric,
      ClusterKey key,
      ClusterStatus status,
      ToDoubleFunction<NamespaceStatus> value) {
    showAll(
        metric,
        key,
        status.namespaces().entrySet(),
        entry -> List.of(entry.getKey()),
        entry -> value.applyAsDouble(entry.getValue()));
  }

  private <T> void showAll(
      Metric metric,
      ClusterKey key,
      Collection<T> items,
      Function<T, List<String>> labels,
      ToDoubleFunction<T> value) {
    series.setAll(
        metric,
        key,
        items.stream().collect(Collectors.toMap(labels, value::applyAsDouble, Math::max)));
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
            .trueCondition(ConditionType.RECONCILIATION_PAUSED)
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
    pausedSince.remove(key);
  }

  /** Returns the Go operator's number for a phase, which existing dashboards rely on. */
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
