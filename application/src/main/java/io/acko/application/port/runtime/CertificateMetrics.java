package io.acko.application.port.runtime;

import java.time.Instant;
import java.util.SortedMap;

/** Keeps account of certificates, for metrics. */
public interface CertificateMetrics {

  /** From when until when a certificate holds. */
  record Validity(Instant begin, Instant end) {}

  /**
   * These are in use. Never throws.
   *
   * @param terms how long each holds, by what it is for
   */
  void used(SortedMap<String, Validity> terms);
}
