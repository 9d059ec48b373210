package io.acko.adapters.webhook.certificate;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/**
 * The timing of certificate rotation.
 *
 * @param lifetime the validity period of a CA and its serving certificates
 * @param propagationDelay how long a new CA is in the bundle before it is used
 * @param grace how long an old CA stays in the bundle after its serving certificate was replaced
 */
public record CertificateTimes(Duration lifetime, Duration propagationDelay, Duration grace) {

  public static final CertificateTimes DEFAULT =
      new CertificateTimes(Duration.ofDays(365), Duration.ofMinutes(5), Duration.ofDays(1));

  /**
   * How far the start of a new certificate's validity lies in the past, to allow for clock skew.
   */
  static final Duration BACKDATED = Duration.ofHours(1);

  /** Returns whether two thirds of the validity period have passed. */
  static boolean isDue(X509Certificate certificate, Instant now) {
    Instant begin = certificate.getNotBefore().toInstant();
    Duration whole = Duration.between(begin, certificate.getNotAfter().toInstant());
    return !now.isBefore(begin.plus(whole.multipliedBy(2).dividedBy(3)));
  }

  private static boolean isExpired(X509Certificate certificate, Instant now) {
    return !now.isBefore(certificate.getNotAfter().toInstant());
  }

  /**
   * Returns whether a certificate has expired or is not yet valid. The latter happens if it was
   * issued while the clock was ahead.
   */
  static boolean isOutsideValidity(X509Certificate certificate, Instant now) {
    return isExpired(certificate, now) || now.isBefore(certificate.getNotBefore().toInstant());
  }

  /** Returns the time of issue, without the backdating. */
  static Instant issued(X509Certificate certificate) {
    return certificate.getNotBefore().toInstant().plus(BACKDATED);
  }
}
