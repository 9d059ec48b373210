package io.acko.adapters.observability.metrics;

import io.acko.application.port.runtime.CertificateMetrics;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Exports the expiry time and lifetime of the webhook's certificates. */
public final class CertificateGauges implements CertificateMetrics {
  private final Gauge expiry;
  private final Gauge lifetime;
  private Set<String> exported = Set.of();

  public CertificateGauges(PrometheusRegistry registry) {
    expiry = new Meters(registry).gauge(Metric.CERTIFICATE_EXPIRY);
    lifetime = new Meters(registry).gauge(Metric.CERTIFICATE_LIFETIME);
  }

  @Override
  public synchronized void report(SortedMap<String, Validity> certificates) {
    certificates.forEach(
        (name, validity) -> {
          expiry.labelValues(name).set((double) validity.end().getEpochSecond());
          lifetime
              .labelValues(name)
              .set((double) Duration.between(validity.begin(), validity.end()).toSeconds());
        });
    for (String name : exported) {
      if (!certificates.containsKey(name)) {
        expiry.remove(name);
        lifetime.remove(name);
      }
    }
    exported = new TreeSet<>(certificates.keySet());
  }
}
