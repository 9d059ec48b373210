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
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keys that somebody else makes, in the directory that a Secret is mounted to.
 *
 * <p>If it holds the authority too, the API server is made to trust it, and goes on to trust the
 * one before for a while: the replicas see a change of the Secret minutes apart.
 */
public final class MountedCertificates implements CertificateSource {
  private static final String AUTHORITY = "ca.crt";

  /** The kubelet refreshes mounted Secrets about once a minute; this is ample. */
  private static final Duration OVERLAP = Duration.ofHours(1);

  private final Path directory;
  private final WebhookCertificateStore registry;
  private final LeaderStatus leadership;
  private final Map<X509Certificate, Instant> authorities = new LinkedHashMap<>();

  public MountedCertificates(
      Path directory, WebhookCertificateStore registry, LeaderStatus leadership) {
    this.directory = directory;
    this.registry = registry;
    this.leadership = leadership;
  }

  @Override
  public CertificateLoadResult look(Instant now, Optional<CertifiedKey> served) {
    Optional<CertifiedKey> found = Pem.identity(text("tls.crt"), text("tls.key"));
    String mounted = text(AUTHORITY);
    List<X509Certificate> given = Pem.certificates(mounted);
    SortedMap<String, Validity> terms = new TreeMap<>();
    found.ifPresent(
        identity ->
            terms.put(
                CertificateLoadResult.SERVING, CertificateLoadResult.term(identity.certificate())));
    given.stream()
        .map(CertificateLoadResult::term)
        .min(Comparator.comparing(Validity::end))
        .ifPresent(term -> terms.put(CertificateLoadResult.AUTHORITY, term));
    // While the mount changes, key and certificate may not fit for a moment.
    Optional<String> trouble =
        found.isPresent()
            ? trusted(given, now).or(() -> unreadable(mounted, given))
            : Optional.of(
                "tls.crt and tls.key in " + directory + " are no certificate with its key");
    return new CertificateLoadResult(found, terms, trouble);
  }

  private Optional<String> trusted(List<X509Certificate> given, Instant now) {
    given.forEach(authority -> authorities.put(authority, now));
    authorities.values().removeIf(seen -> seen.plus(OVERLAP).isBefore(now));
    if (given.isEmpty() || !leadership.holds()) {
      return Optional.empty();
    }
    return switch (registry.registrations()) {
      case Reading.Known<List<Registration>>(List<Registration> found) ->
          new CaBundleInjector(registry).keep(found, List.copyOf(authorities.keySet()));
      case Reading.Unknown<List<Registration>>(String why) ->
          Optional.of("the configurations cannot be read: " + why);
    };
  }

  /** A mounted authority that nobody can read is a mistake; none at all is somebody else's task. */
  private Optional<String> unreadable(String mounted, List<X509Certificate> given) {
    return given.isEmpty() && !mounted.isBlank()
        ? Optional.of(
            AUTHORITY
                + " in "
                + directory
                + " is no list of certificates, so its trust is not kept")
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
