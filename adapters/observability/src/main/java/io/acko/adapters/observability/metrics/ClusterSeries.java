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

/** All series that carry a cluster's name, so that none can be forgotten when it goes. */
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

  /** Counts so many more; 0 shows a counter that nothing was counted by yet. */
  void count(Metric metric, ClusterKey key, double more, String... labels) {
    of(counters, metric).labelValues(values(key, labels)).inc(more);
  }

  void set(Metric metric, ClusterKey key, double value, String... labels) {
    of(gauges, metric).labelValues(values(key, labels)).set(value);
  }

  void observe(Metric metric, ClusterKey key, double value) {
    of(histograms, metric).labelValues(values(key)).observe(value);
  }

  /**
   * Drops one series by its labels: to search for it would cost each pass a look at all clusters.
   */
  void drop(Metric metric, ClusterKey key, String... labels) {
    of(gauges, metric).remove(values(key, labels));
  }

  void forget(ClusterKey key) {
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
      throw new IllegalArgumentException(metric + " is of another kind or about no cluster");
    }
    return found;
  }

  private static String[] values(ClusterKey key, String... labels) {
    return Stream.concat(Stream.of(key.namespace(), key.name()), Stream.of(labels))
        .toArray(String[]::new);
  }
}
