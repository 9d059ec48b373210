package io.acko.adapters.webhook.certificate;

import io.acko.application.port.runtime.CertificateMetrics.Validity;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of loading certificates from a {@link CertificateSource}.
 *
 * @param certifiedKey the certificate to serve; empty to keep the current one
 * @param validities the validity of each certificate in use, by its role
 * @param error an error message, if loading or rotation failed
 */
public record CertificateLoadResult(
    Optional<CertifiedKey> certifiedKey,
    SortedMap<String, Validity> validities,
    Optional<String> error) {
  static final String SERVING = "serving";
  static final String AUTHORITY = "authority";

  public CertificateLoadResult {
    validities = Collections.unmodifiableSortedMap(new TreeMap<>(validities));
  }

  public static CertificateLoadResult failed(String problem) {
    return new CertificateLoadResult(Optional.empty(), new TreeMap<>(), Optional.of(problem));
  }

  static Validity validity(X509Certificate certificate) {
    return new Validity(
        certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  CertificateLoadResult withError(Optional<String> other) {
    return new CertificateLoadResult(certifiedKey, validities, other.or(() -> error));
  }

  /** Returns the validity of the serving certificate and of the CA that expires first. */
  static SortedMap<String, Validity> validitiesOf(
      Optional<CertifiedKey> serving, List<X509Certificate> authorities) {
    SortedMap<String, Validity> all = new TreeMap<>();
    serving.ifPresent(key -> all.put(SERVING, validity(key.certificate())));
    authorities.stream()
        .min(Comparator.comparing(X509Certificate::getNotAfter))
        .ifPresent(first -> all.put(AUTHORITY, validity(first)));
    return all;
  }
}
