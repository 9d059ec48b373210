package io.acko.adapters.webhook.certificate;

import io.acko.application.port.runtime.CertificateMetrics.Validity;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of loading certificates from a {@link CertificateSource}.
 *
 * @param identity the certificate to serve; empty to keep the current one
 * @param terms the validity of each certificate in use, by its role
 * @param trouble an error message, if loading or rotation failed
 */
public record CertificateLoadResult(
    Optional<CertifiedKey> identity, SortedMap<String, Validity> terms, Optional<String> trouble) {
  static final String SERVING = "serving";
  static final String AUTHORITY = "authority";

  public CertificateLoadResult {
    terms = Collections.unmodifiableSortedMap(new TreeMap<>(terms));
  }

  public static CertificateLoadResult nothing(String trouble) {
    return new CertificateLoadResult(Optional.empty(), new TreeMap<>(), Optional.of(trouble));
  }

  static Validity term(X509Certificate certificate) {
    return new Validity(
        certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  CertificateLoadResult but(Optional<String> other) {
    return new CertificateLoadResult(identity, terms, other.or(() -> trouble));
  }
}
