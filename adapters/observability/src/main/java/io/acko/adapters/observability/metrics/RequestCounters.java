package io.acko.adapters.observability.metrics;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** How much the operator asks of the API server. */
public final class RequestCounters {
  private RequestCounters() {}

  public static void register(PrometheusRegistry registry, ApiRequests requests) {
    new Meters(registry)
        .counted(
            Metric.API_REQUESTS,
            told ->
                requests.each(
                    (verb, resource, code, count) ->
                        told.call((double) count, verb, resource, code)));
  }
}
