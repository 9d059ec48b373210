package io.acko.adapters.observability.metrics;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** How old the operator's view of each kind may be, so that a silent watch is seen. */
public final class WatchGauges {
  private static final double MILLIS = 1000.0;

  private WatchGauges() {}

  public static void register(PrometheusRegistry registry, WatchAges watches) {
    new Meters(registry)
        .asked(
            Metric.WATCH_AGE,
            told ->
                watches.byKind().forEach((kind, age) -> told.call(age.toMillis() / MILLIS, kind)));
  }
}
