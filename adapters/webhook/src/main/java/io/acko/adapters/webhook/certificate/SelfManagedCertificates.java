package io.acko.adapters.webhook.certificate;

import io.acko.application.port.kubernetes.WebhookCertificateStore;
import io.acko.application.port.kubernetes.WebhookCertificateStore.Keys;
import io.acko.application.port.kubernetes.WebhookCertificateStore.Registration;
import io.acko.application.port.runtime.CertificateMetrics.Validity;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.plan.StepOutcome;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keys that the operator makes and renews itself: all replicas read them from one place, and the
 * leader alone writes there.
 */
public final class SelfManagedCertificates implements CertificateSource {
  private static final Logger LOG = LoggerFactory.getLogger(SelfManagedCertificates.class);

  private final WebhookCertificateStore registry;
  private final LeaderStatus leadership;
  private final CertificateRotation rotation;
  private final CaBundleInjector trust;
  private @Nullable Waiting waiting;

  public SelfManagedCertificates(
      WebhookCertificateStore registry, LeaderStatus leadership, CertificateRotation rotation) {
    this.registry = registry;
    this.leadership = leadership;
    this.rotation = rotation;
    this.trust = new CaBundleInjector(registry);
  }

  /** An authority that is not used yet, and since when the API server has been seen to trust it. */
  private record Waiting(X509Certificate authority, Instant since) {}

  @Override
  public CertificateLoadResult look(Instant now, Optional<CertifiedKey> served) {
    ReadResult<Keys> stored = registry.keys();
    if (stored instanceof ReadResult.Unknown<Keys>(String reason)) {
      return CertificateLoadResult.nothing("the keys cannot be read: " + reason);
    }
    return leadership.holds()
        ? led(stored.found(), now, served)
        : followed(stored.found(), now, served);
  }

  private CertificateLoadResult followed(
      Optional<Keys> stored, Instant now, Optional<CertifiedKey> served) {
    // Whoever leads again has not seen what became of the bundles meanwhile.
    waiting = null;
    CertificateSet keys = keyring(stored);
    if (keys.serving().isEmpty()) {
      return CertificateLoadResult.nothing("there are no keys yet; the leader makes them");
    }
    return isNews(keys, served)
        ? switch (registry.registrations()) {
          case Reading.Known<List<Registration>>(List<Registration> found) ->
              offer(keys, found, now, served);
          case Reading.Unknown<List<Registration>>(String why) -> unseen(keys, why, now, served);
        }
        : offer(keys, List.of(), now, served);
  }

  private CertificateLoadResult led(
      Optional<Keys> stored, Instant now, Optional<CertifiedKey> served) {
    CertificateSet keys = keyring(stored);
    return switch (registry.registrations()) {
      case Reading.Known<List<Registration>>(List<Registration> found) ->
          moved(keys, stored, found, now, served);
      case Reading.Unknown<List<Registration>>(String why) -> unseen(keys, why, now, served);
    };
  }

  private CertificateLoadResult moved(
      CertificateSet keys,
      Optional<Keys> stored,
      List<Registration> found,
      Instant now,
      Optional<CertifiedKey> served) {
    CertificateRotation.Step move = rotation.due(keys, now, trustedSince(keys, found, now));
    if (move == CertificateRotation.Step.NONE) {
      return offer(keys, found, now, served).but(trust.keep(found, keys.trusted()));
    }
    CertificateSet next = rotation.after(move, keys, now, CaBundleInjector.all(found));
    Keys wanted = new Keys(next.entries(), stored.flatMap(Keys::seen));
    return switch (registry.keep(wanted)) {
      case StepOutcome.Done _, StepOutcome.Unchanged _ -> {
        LOG.info("the webhook's keys were changed: {}", move);
        yield offer(next, found, now, served).but(trust.keep(found, next.trusted()));
      }
      case StepOutcome.Conflict(String why) -> offer(keys, found, now, served).but(told(why));
      case StepOutcome.Deferred(String why, var _) ->
          offer(keys, found, now, served).but(told(why));
      case StepOutcome.Failed(var failure) ->
          offer(keys, found, now, served).but(told(failure.message()));
    };
  }

  /** Known from now on, and not from when it was asked for: a write may have come late. */
  private Optional<Instant> trustedSince(
      CertificateSet keys, List<Registration> found, Instant now) {
    Optional<X509Certificate> next = keys.next().map(CertifiedKey::certificate);
    if (next.isEmpty() || !CaBundleInjector.includes(found, next.get())) {
      waiting = null;
      return Optional.empty();
    }
    Waiting known = waiting;
    if (known == null || !known.authority().equals(next.get())) {
      waiting = new Waiting(next.get(), now);
      return Optional.of(now);
    }
    return Optional.of(known.since());
  }

  /** Another certificate than before is served only once the API server is known to trust it. */
  private static CertificateLoadResult offer(
      CertificateSet keys, List<Registration> found, Instant now, Optional<CertifiedKey> served) {
    boolean trusted =
        keys.trusted().stream()
            .filter(authority -> keys.isServedBy(authority))
            .anyMatch(authority -> CaBundleInjector.includes(found, authority));
    return isNews(keys, served) && !trusted && isAlive(served, now)
        ? new CertificateLoadResult(Optional.empty(), terms(keys), Optional.empty())
        : new CertificateLoadResult(keys.serving(), terms(keys), Optional.empty());
  }

  private static CertificateLoadResult unseen(
      CertificateSet keys, String why, Instant now, Optional<CertifiedKey> served) {
    Optional<CertifiedKey> offered = isAlive(served, now) ? Optional.empty() : keys.serving();
    return new CertificateLoadResult(
        offered, terms(keys), Optional.of("the configurations cannot be read: " + why));
  }

  private static boolean isNews(CertificateSet keys, Optional<CertifiedKey> served) {
    return !keys.serving()
        .map(CertifiedKey::certificate)
        .equals(served.map(CertifiedKey::certificate));
  }

  private static boolean isAlive(Optional<CertifiedKey> served, Instant now) {
    return served.filter(one -> !CertificateTimes.isUseless(one.certificate(), now)).isPresent();
  }

  private static CertificateSet keyring(Optional<Keys> stored) {
    return stored.map(Keys::entries).map(CertificateSet::read).orElse(CertificateSet.EMPTY);
  }

  private static SortedMap<String, Validity> terms(CertificateSet keys) {
    SortedMap<String, Validity> terms = new TreeMap<>();
    keys.serving()
        .map(CertifiedKey::certificate)
        .ifPresent(
            leaf -> terms.put(CertificateLoadResult.SERVING, CertificateLoadResult.term(leaf)));
    keys.authority()
        .map(CertifiedKey::certificate)
        .ifPresent(
            ca -> terms.put(CertificateLoadResult.AUTHORITY, CertificateLoadResult.term(ca)));
    return terms;
  }

  private static Optional<String> told(String why) {
    return Optional.of("the keys cannot be kept: " + why);
  }
}
