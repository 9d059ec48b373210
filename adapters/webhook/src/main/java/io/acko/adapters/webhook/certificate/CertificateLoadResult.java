package io.acko.adapters.webhook.certificate;

import io.acko.application.port.runtime.CertificateMetrics.Validity;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a source of keys has to offer.
 *
 * @param identity what may be served from now on; absent if what is served is to stay
 * @param terms how long the certificates in use hold, by what they are for
 * @param trouble what keeps the keys from being as they should be, for a person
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
