package io.acko.adapters.webhook.certificate;

import io.acko.application.port.kubernetes.WebhookCertificateStore;
import io.acko.application.port.kubernetes.WebhookCertificateStore.Registration;
import io.acko.application.port.runtime.CertificateMetrics.Validity;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.domain.failure.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Loads externally issued certificates from a mounted Secret.
 *
 * <p>If the Secret has a {@code ca.crt}, it is injected into the CA bundles. The previous CA stays
 * trusted for an hour, because replicas see a Secret update minutes apart.
 */
public final class MountedCertificates implements CertificateSource {
  private static final String AUTHORITY = "ca.crt";

  /**
   * How long a previous CA stays trusted. The kubelet refreshes mounted Secrets about once a
   * minute.
   */
  private static final Duration OVERLAP = Duration.ofHours(1);

  private final Path directory;
  private final WebhookCertificateStore store;
  private final LeaderStatus leadership;

  /** When each CA was last seen in {@code ca.crt}. */
  private final Map<X509Certificate, Instant> authorities = new LinkedHashMap<>();

  public MountedCertificates(
      Path directory, WebhookCertificateStore store, LeaderStatus leadership) {
    this.directory = directory;
    this.store = store;
    this.leadership = leadership;
  }

  @Override
  public CertificateLoadResult load(Instant now, Optional<CertifiedKey> served) {
    Optional<CertifiedKey> found = Pem.certifiedKey(text("tls.crt"), text("tls.key"));
    String mounted = text(AUTHORITY);
    List<X509Certificate> given = Pem.certificates(mounted);
    SortedMap<String, Validity> terms = CertificateLoadResult.validitiesOf(found, given);
    // The key and certificate may briefly mismatch while the mount is updated.
    Optional<String> problem =
        found.isPresent()
            ? trusted(given, now).or(() -> unreadable(mounted, given))
            : Optional.of(
                "tls.crt and tls.key in "
                    + directory
                    + " are not a valid certificate and key pair");
    return new CertificateLoadResult(found, terms, problem);
  }

  /**
   * Records the mounted CAs. If there are any, the leader writes them to the CA bundles, together
   * with the previous CAs that are still trusted. Returns the error if there is one.
   */
  private Optional<String> trusted(List<X509Certificate> given, Instant now) {
    given.forEach(authority -> authorities.put(authority, now));
    authorities.values().removeIf(seen -> seen.plus(OVERLAP).isBefore(now));
    if (given.isEmpty() || !leadership.isLeader()) {
      return Optional.empty();
    }
    return switch (store.registrations()) {
      case Reading.Known<List<Registration>>(List<Registration> found) ->
          new CaBundleInjector(store).inject(found, List.copyOf(authorities.keySet()));
      case Reading.Unknown<List<Registration>>(String why) ->
          Optional.of("the webhook configurations cannot be read: " + why);
    };
  }

  /**
   * Returns an error if {@code ca.crt} is invalid. A missing file is not an error: it means that
   * the CA bundles are managed externally.
   */
  private Optional<String> unreadable(String mounted, List<X509Certificate> given) {
    return given.isEmpty() && !mounted.isBlank()
        ? Optional.of(
            AUTHORITY
                + " in "
                + directory
                + " is not a valid PEM certificate list, so the CA bundles are not updated")
        : Optional.empty();
  }

  private String text(String file) {
    try {
      return Files.readString(directory.resolve(file));
    } catch (IOException missing) {
      return "";
    }
  }
}
