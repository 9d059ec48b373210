package io.acko.adapters.observability.metrics;

import io.acko.application.port.runtime.CertificateMetrics;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** When the webhook's certificates end, so that an alert can come long before. */
public final class CertificateGauges implements CertificateMetrics {
  private final Gauge expiry;
  private final Gauge lifetime;
  private Set<String> shown = Set.of();

  public CertificateGauges(PrometheusRegistry registry) {
    expiry = new Meters(registry).gauge(Metric.CERTIFICATE_EXPIRY);
    lifetime = new Meters(registry).gauge(Metric.CERTIFICATE_LIFETIME);
  }

  @Override
  public synchronized void used(SortedMap<String, Validity> terms) {
    terms.forEach(
        (name, term) -> {
          expiry.labelValues(name).set((double) term.end().getEpochSecond());
          lifetime
              .labelValues(name)
              .set((double) Duration.between(term.begin(), term.end()).toSeconds());
        });
    for (String name : shown) {
      if (!terms.containsKey(name)) {
        expiry.remove(name);
        lifetime.remove(name);
      }
    }
    shown = new TreeSet<>(terms.keySet());
  }
}
