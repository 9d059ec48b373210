package io.acko.application.port;

import java.time.Instant;
import java.util.SortedMap;

/** Keeps account of certificates, for metrics. */
public interface CertificateJournal {

  /** From when until when a certificate holds. */
  record Term(Instant begin, Instant end) {}

  /**
   * These are in use. Never throws.
   *
   * @param terms how long each holds, by what it is for
   */
  void used(SortedMap<String, Term> terms);
}
