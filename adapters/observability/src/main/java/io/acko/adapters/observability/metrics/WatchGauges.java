package io.acko.adapters.observability.metrics;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** Exports the age of each informer cache, which reveals a stalled watch. */
public final class WatchGauges {
  private static final double MILLIS = 1000.0;

  private WatchGauges() {}

  public static void register(PrometheusRegistry registry, WatchAges watches) {
    new Meters(registry)
        .gaugeWithCallback(
            Metric.WATCH_AGE,
            callback ->
                watches
                    .byKind()
                    .forEach((kind, age) -> callback.call(age.toMillis() / MILLIS, kind)));
  }
}
