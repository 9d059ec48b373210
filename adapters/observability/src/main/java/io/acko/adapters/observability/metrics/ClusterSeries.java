package io.acko.adapters.observability.metrics;

import io.acko.domain.spec.ClusterKey;
import io.prometheus.metrics.core.datapoints.DataPoint;
import io.prometheus.metrics.core.metrics.StatefulMetric;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Holds all per-cluster series, so that they can be removed with the cluster. */
final class ClusterSeries {
  private final Meters meters;

  /** The series of each cluster, so that removing them needs no scan of all clusters' series. */
  private final Map<ClusterKey, Set<Series>> byCluster = new ConcurrentHashMap<>();

  private record Series(StatefulMetric<?, ?> metric, List<String> labels) {}

  ClusterSeries(Meters meters) {
    this.meters = meters;
  }

  /** Increments a counter. An amount of 0 only creates the series. */
  void count(Metric metric, ClusterKey key, double amount, String... labels) {
    series(meters.counter(metric), key, labels).inc(amount);
  }

  void set(Metric metric, ClusterKey key, double value, String... labels) {
    series(meters.gauge(metric), key, labels).set(value);
  }

  /** Sets a gauge to a Unix time, or removes it if there is none. */
  void setTime(Metric metric, ClusterKey key, Optional<Instant> time) {
    time.ifPresentOrElse(
        at -> set(metric, key, (double) at.getEpochSecond()), () -> remove(metric, key));
  }

  void observe(Metric metric, ClusterKey key, double value) {
    series(meters.histogram(metric), key).observe(value);
  }

  void remove(Metric metric, ClusterKey key, String... labels) {
    meters.gauge(metric).remove(values(key, labels));
  }

  /**
   * Sets the series of a gauge by their labels, and removes the cluster's other series of that
   * gauge.
   */
  void setAll(Metric metric, ClusterKey key, Map<List<String>, Double> values) {
    Set<Series> known = byCluster.computeIfAbsent(key, _ -> ConcurrentHashMap.newKeySet());
    for (Series old : List.copyOf(known)) {
      if (old.metric().equals(meters.gauge(metric)) && !values.containsKey(old.labels())) {
        remove(metric, key, old.labels().toArray(String[]::new));
        known.remove(old);
      }
    }
    values.forEach((labels, value) -> set(metric, key, value, labels.toArray(String[]::new)));
  }

  void removeCluster(ClusterKey key) {
    for (Series one : Objects.requireNonNullElse(byCluster.remove(key), Set.<Series>of())) {
      one.metric().remove(values(key, one.labels().toArray(String[]::new)));
    }
  }

  private <D extends DataPoint> D series(
      StatefulMetric<D, ?> metric, ClusterKey key, String... labels) {
    byCluster
        .computeIfAbsent(key, _ -> ConcurrentHashMap.newKeySet())
        .add(new Series(metric, List.of(labels)));
    return metric.labelValues(values(key, labels));
  }

  private static String[] values(ClusterKey key, String... labels) {
    return Stream.concat(Stream.of(key.namespace(), key.name()), Stream.of(labels))
        .toArray(String[]::new);
  }
}
