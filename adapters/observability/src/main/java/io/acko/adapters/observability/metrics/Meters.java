package io.acko.adapters.observability.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.MetricWithFixedMetadata;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Registers each {@link Metric} with Prometheus when it is first used. */
final class Meters {
  private static final double FIRST_BUCKET = 0.1;
  private static final double FIRST_PAUSE_BUCKET = 60;
  private static final int BUCKETS = 10;

  private final PrometheusRegistry registry;
  private final Map<Metric, MetricWithFixedMetadata> registered = new ConcurrentHashMap<>();

  Meters(PrometheusRegistry registry) {
    this.registry = registry;
  }

  Counter counter(Metric metric) {
    return (Counter) registered.computeIfAbsent(metric, this::create);
  }

  Gauge gauge(Metric metric) {
    return (Gauge) registered.computeIfAbsent(metric, this::create);
  }

  Histogram histogram(Metric metric) {
    return (Histogram) registered.computeIfAbsent(metric, this::create);
  }

  /** Registers a gauge that is read at every scrape. */
  void gaugeWithCallback(Metric metric, Consumer<GaugeWithCallback.Callback> values) {
    register(metric, GaugeWithCallback.builder().callback(values));
  }

  /** Registers a counter that is read at every scrape. */
  void counterWithCallback(Metric metric, Consumer<CounterWithCallback.Callback> values) {
    register(metric, CounterWithCallback.builder().callback(values));
  }

  private MetricWithFixedMetadata create(Metric metric) {
    double first = metric == Metric.PAUSED_DURATION ? FIRST_PAUSE_BUCKET : FIRST_BUCKET;
    return switch (metric.kind()) {
      case COUNTER -> register(metric, Counter.builder().withoutExemplars());
      case GAUGE -> register(metric, Gauge.builder().withoutExemplars());
      case HISTOGRAM ->
          register(
              metric,
              Histogram.builder()
                  .classicExponentialUpperBounds(first, 2, BUCKETS)
                  .classicOnly()
                  .withoutExemplars());
    };
  }

  /**
   * Registers a metric without the suffix {@code _total}, which the library appends to counters
   * itself.
   */
  private MetricWithFixedMetadata register(
      Metric metric, MetricWithFixedMetadata.Builder<?, ?> builder) {
    return builder
        .name(metric.text().replaceFirst("_total$", ""))
        .help(metric.help())
        .labelNames(metric.labels().toArray(String[]::new))
        .register(registry);
  }
}
