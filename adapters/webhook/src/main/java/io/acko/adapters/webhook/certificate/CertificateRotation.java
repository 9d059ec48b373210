package io.acko.adapters.webhook.certificate;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Plans certificate rotation so that the API server always trusts the certificate of every replica.
 *
 * <p>A CA is replaced in three steps, each of which is safe on its own: add the new CA to the
 * bundle, serve a certificate that it signed, and remove the old CA. A serving certificate expires
 * with its CA and needs no separate renewal.
 */
public final class CertificateRotation {
  private final CertificateIssuer issuer;
  private final CertificateTimes times;
  private final SubjectAltNames names;

  public CertificateRotation(
      CertificateIssuer issuer, CertificateTimes times, SubjectAltNames names) {
    this.issuer = issuer;
    this.times = times;
    this.names = names;
  }

  /** A rotation step. Each is a separate write. */
  enum Step {
    NONE,
    /** Issue a CA and a serving certificate, because there is no valid CA. */
    BEGIN,
    /** Issue the next CA and trust it in addition to the current one. */
    PREPARE,
    /** Start signing with the next CA, which all webhooks now trust. */
    PROMOTE,
    /** Issue a new serving certificate from the current CA. */
    REISSUE,
    /** Stop trusting the former CAs. */
    RETIRE
  }

  /**
   * Returns the step that is due.
   *
   * @param nextTrusted since when the API server is known to trust the next CA
   */
  Step due(CertificateSet keys, Instant now, Optional<Instant> nextTrusted) {
    boolean caValid = isValid(keys.ca(), now);
    boolean servingValid = isValid(keys.serving(), now) && keys.isServingTrusted();
    if (!caValid) {
      return Step.BEGIN;
    }
    if (!servingValid) {
      return Step.REISSUE;
    }
    if (isValid(keys.next(), now)) {
      return nextTrusted
              .filter(since -> !now.isBefore(since.plus(times.propagationDelay())))
              .isPresent()
          ? Step.PROMOTE
          : maintenanceStep(keys, now);
    }
    return isDue(keys.ca(), now) ? Step.PREPARE : maintenanceStep(keys, now);
  }

  private Step maintenanceStep(CertificateSet keys, Instant now) {
    Optional<X509Certificate> leaf = keys.serving().map(CertifiedKey::certificate);
    if (leaf.filter(names::areIn).isEmpty() || !keys.isServingCurrent()) {
      return Step.REISSUE;
    }
    boolean replaced =
        leaf.filter(served -> !now.isBefore(CertificateTimes.issued(served).plus(times.grace())))
            .isPresent();
    return !keys.former().isEmpty() && replaced ? Step.RETIRE : Step.NONE;
  }

  /**
   * Returns the certificates after a step.
   *
   * @param trusted the currently trusted CAs; they stay trusted after {@link Step#BEGIN}, for
   *     replicas that still serve older certificates
   */
  CertificateSet after(Step step, CertificateSet keys, Instant now, List<X509Certificate> trusted) {
    return switch (step) {
      case NONE -> keys;
      case BEGIN -> begin(trusted, now);
      case PREPARE ->
          new CertificateSet(
              keys.serving(), keys.ca(), Optional.of(issuer.issueCa(now)), keys.former());
      case PROMOTE -> promote(keys, now);
      case REISSUE ->
          new CertificateSet(serving(keys.ca(), now), keys.ca(), keys.next(), keys.former());
      case RETIRE -> new CertificateSet(keys.serving(), keys.ca(), keys.next(), List.of());
    };
  }

  private CertificateSet begin(List<X509Certificate> trusted, Instant now) {
    Optional<CertifiedKey> authority = Optional.of(issuer.issueCa(now));
    List<X509Certificate> former =
        trusted.stream().filter(one -> !CertificateTimes.isOutsideValidity(one, now)).toList();
    return new CertificateSet(serving(authority, now), authority, Optional.empty(), former);
  }

  private CertificateSet promote(CertificateSet keys, Instant now) {
    return new CertificateSet(
        serving(keys.next(), now),
        keys.next(),
        Optional.empty(),
        keys.ca().map(CertifiedKey::certificate).stream().toList());
  }

  private Optional<CertifiedKey> serving(Optional<CertifiedKey> authority, Instant now) {
    return authority.map(signer -> issuer.issueServing(signer, names, now));
  }

  static boolean isValid(Optional<CertifiedKey> identity, Instant now) {
    return identity
        .filter(one -> !CertificateTimes.isOutsideValidity(one.certificate(), now))
        .isPresent();
  }

  private static boolean isDue(Optional<CertifiedKey> identity, Instant now) {
    return identity.filter(one -> CertificateTimes.isDue(one.certificate(), now)).isPresent();
  }
}
