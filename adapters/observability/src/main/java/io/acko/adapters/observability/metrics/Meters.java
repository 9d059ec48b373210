package io.acko.adapters.observability.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.Consumer;

/** Registers {@link Metric} definitions with Prometheus. */
record Meters(PrometheusRegistry registry) {
  private static final String TOTAL = "_total";
  private static final double FIRST_BUCKET = 0.1;
  private static final double FIRST_PAUSE_BUCKET = 60;
  private static final int BUCKETS = 10;

  Counter counter(Metric metric) {
    return Counter.builder()
        .name(baseName(metric))
        .help(metric.help())
        .labelNames(labels(metric))
        .withoutExemplars()
        .register(registry);
  }

  Gauge gauge(Metric metric) {
    return Gauge.builder()
        .name(metric.text())
        .help(metric.help())
        .labelNames(labels(metric))
        .withoutExemplars()
        .register(registry);
  }

  /**
   * Registers a histogram with ten doubling buckets, from 0.1 s as in ACKO (from 60 s for pauses).
   */
  Histogram histogram(Metric metric) {
    return Histogram.builder()
        .name(metric.text())
        .help(metric.help())
        .labelNames(labels(metric))
        .classicExponentialUpperBounds(
            metric == Metric.PAUSED_DURATION ? FIRST_PAUSE_BUCKET : FIRST_BUCKET, 2, BUCKETS)
        .classicOnly()
        .withoutExemplars()
        .register(registry);
  }

  /** Registers a gauge that is computed at every scrape. */
  void gaugeWithCallback(Metric metric, Consumer<GaugeWithCallback.Callback> values) {
    GaugeWithCallback.builder()
        .name(metric.text())
        .help(metric.help())
        .labelNames(labels(metric))
        .callback(values)
        .register(registry);
  }

  /** Registers a counter that is read at every scrape. */
  void counterWithCallback(Metric metric, Consumer<CounterWithCallback.Callback> values) {
    CounterWithCallback.builder()
        .name(baseName(metric))
        .help(metric.help())
        .labelNames(labels(metric))
        .callback(values)
        .register(registry);
  }

  private static String[] labels(Metric metric) {
    return metric.labels().toArray(String[]::new);
  }

  /** The library appends {@code _total} itself. */
  private static String baseName(Metric metric) {
    String text = metric.text();
    return text.endsWith(TOTAL) ? text.substring(0, text.length() - TOTAL.length()) : text;
  }
}
