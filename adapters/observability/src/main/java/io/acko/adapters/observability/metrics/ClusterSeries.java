package io.acko.adapters.observability.metrics;

import io.acko.domain.spec.ClusterKey;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.StatefulMetric;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Holds all per-cluster series, so that they can be removed with the cluster. */
final class ClusterSeries {
  private final Map<Metric, Counter> counters = new EnumMap<>(Metric.class);
  private final Map<Metric, Gauge> gauges = new EnumMap<>(Metric.class);
  private final Map<Metric, Histogram> histograms = new EnumMap<>(Metric.class);

  ClusterSeries(Meters meters) {
    for (Metric metric : Metric.values()) {
      if (metric.scope() == Metric.Scope.CLUSTER) {
        switch (metric.kind()) {
          case COUNTER -> counters.put(metric, meters.counter(metric));
          case GAUGE -> gauges.put(metric, meters.gauge(metric));
          case HISTOGRAM -> histograms.put(metric, meters.histogram(metric));
        }
      }
    }
  }

  /** Increments a counter. An amount of 0 only creates the series. */
  void count(Metric metric, ClusterKey key, double amount, String... labels) {
    of(counters, metric).labelValues(values(key, labels)).inc(amount);
  }

  void set(Metric metric, ClusterKey key, double value, String... labels) {
    of(gauges, metric).labelValues(values(key, labels)).set(value);
  }

  void observe(Metric metric, ClusterKey key, double value) {
    of(histograms, metric).labelValues(values(key)).observe(value);
  }

  /** Removes one series by its exact labels, which avoids scanning those of all clusters. */
  void remove(Metric metric, ClusterKey key, String... labels) {
    of(gauges, metric).remove(values(key, labels));
  }

  void removeCluster(ClusterKey key) {
    Stream.of(counters, gauges, histograms)
        .flatMap(metrics -> metrics.values().stream())
        .forEach((StatefulMetric<?, ?> metric) -> metric.removeIf(values -> isOf(key, values)));
  }

  private static boolean isOf(ClusterKey key, List<String> values) {
    return values.getFirst().equals(key.namespace()) && values.get(1).equals(key.name());
  }

  private static <T> T of(Map<Metric, T> metrics, Metric metric) {
    T found = metrics.get(metric);
    if (found == null) {
      throw new IllegalArgumentException(
          metric + " has a different type or is not a per-cluster metric");
    }
    return found;
  }

  private static String[] values(ClusterKey key, String... labels) {
    return Stream.concat(Stream.of(key.namespace(), key.name()), Stream.of(labels))
        .toArray(String[]::new);
  }
}
