package io.acko.adapters.observability.metrics;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** Exports the number of API server requests. */
public final class RequestCounters {
  private RequestCounters() {}

  public static void register(PrometheusRegistry registry, ApiRequests requests) {
    new Meters(registry)
        .counterWithCallback(
            Metric.API_REQUESTS,
            callback ->
                requests.forEach(
                    (verb, resource, code, count) ->
                        callback.call((double) count, verb, resource, code)));
  }
}
