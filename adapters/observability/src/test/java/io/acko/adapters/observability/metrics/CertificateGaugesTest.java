package io.acko.adapters.observability.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.runtime.CertificateMetrics.Validity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CertificateGaugesTest {
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final CertificateGauges gauges = new CertificateGauges(registry);

  private static Validity until(long second) {
    return new Validity(Instant.EPOCH, Instant.ofEpochSecond(second));
  }

  private Map<String, Double> expiries() {
    return registry.scrape().stream()
        .filter(
            metric ->
                metric
                    .getMetadata()
                    .getName()
                    .equals("acko_webhook_certificate_expiry_timestamp_seconds"))
        .flatMap(metric -> ((GaugeSnapshot) metric).getDataPoints().stream())
        .collect(
            Collectors.toMap(
                point -> point.getLabels().get("certificate"),
                GaugeSnapshot.GaugeDataPointSnapshot::getValue));
  }

  @Test
  void exportsTheExpiryOfEachCertificate() {
    gauges.report(new TreeMap<>(Map.of("serving", until(100), "authority", until(200))));
    assertThat(expiries()).isEqualTo(Map.of("serving", 100.0, "authority", 200.0));
  }

  @Test
  void removesUnusedCertificates() {
    gauges.report(new TreeMap<>(Map.of("serving", until(100))));
    gauges.report(new TreeMap<>());
    assertThat(expiries()).isEmpty();
  }
}
