package io.acko.application.port.runtime;

import io.acko.domain.api.Provisional;
import java.time.Instant;
import java.util.SortedMap;

/** Publishes the validity of the webhook's certificates as metrics. */
@Provisional
public interface CertificateMetrics {

  /** The validity period of a certificate. */
  record Validity(Instant begin, Instant end) {}

  /**
   * Reports the certificates in use. Never throws.
   *
   * @param validities the validity of each certificate, by its role: {@code serving}, or {@code
   *     authority} for the CA
   */
  void report(SortedMap<String, Validity> validities);
}
