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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Certificates that the operator issues and rotates. The leader writes them to a Secret, and all
 * replicas read it.
 */
public final class SelfManagedCertificates implements CertificateSource {
  private static final Logger LOG = LoggerFactory.getLogger(SelfManagedCertificates.class);

  private final WebhookCertificateStore store;
  private final LeaderStatus leadership;
  private final CertificateRotation rotation;
  private final CaBundleInjector trust;
  private @Nullable PendingCa pendingCa;

  public SelfManagedCertificates(
      WebhookCertificateStore store, LeaderStatus leadership, CertificateRotation rotation) {
    this.store = store;
    this.leadership = leadership;
    this.rotation = rotation;
    this.trust = new CaBundleInjector(store);
  }

  /**
   * The CA that will replace the current one, and when this replica first saw it in the {@code
   * caBundle} of every webhook.
   */
  private record PendingCa(X509Certificate authority, Instant since) {}

  @Override
  public CertificateLoadResult load(Instant now, Optional<CertifiedKey> served) {
    ReadResult<Keys> stored = store.keys();
    if (stored instanceof ReadResult.Unknown<Keys>(String reason)) {
      return CertificateLoadResult.failed("the certificate Secret cannot be read: " + reason);
    }
    return leadership.isLeader()
        ? loadAsLeader(stored.found(), now, served)
        : loadAsFollower(stored.found(), now, served);
  }

  private CertificateLoadResult loadAsFollower(
      Optional<Keys> stored, Instant now, Optional<CertifiedKey> served) {
    // Forget when the next CA was seen, because the bundles may change before this replica leads
    // again.
    pendingCa = null;
    CertificateSet keys = parse(stored);
    if (keys.serving().isEmpty()) {
      return CertificateLoadResult.failed("the leader has not issued a certificate yet");
    }
    return hasChanged(keys, served)
        ? switch (store.registrations()) {
          // After a reinstallation, the old Secret still exists, but the CA bundles are not set
          // yet. This replica must not become ready before they are set.
          case Reading.Known<List<Registration>>(List<Registration> found)
              when served.isEmpty() && !isTrusted(keys, found) ->
              CertificateLoadResult.failed("the leader has not set the CA bundles yet");
          case Reading.Known<List<Registration>>(List<Registration> found) ->
              result(keys, found, now, served);
          case Reading.Unknown<List<Registration>>(String why) ->
              resultWithoutBundles(keys, why, now, served);
        }
        : result(keys, List.of(), now, served);
  }

  private CertificateLoadResult loadAsLeader(
      Optional<Keys> stored, Instant now, Optional<CertifiedKey> served) {
    CertificateSet keys = parse(stored);
    return switch (store.registrations()) {
      case Reading.Known<List<Registration>>(List<Registration> found) ->
          rotate(keys, stored, found, now, served);
      case Reading.Unknown<List<Registration>>(String why) ->
          resultWithoutBundles(keys, why, now, served);
    };
  }

  private CertificateLoadResult rotate(
      CertificateSet keys,
      Optional<Keys> stored,
      List<Registration> found,
      Instant now,
      Optional<CertifiedKey> served) {
    CertificateRotation.Step step = rotation.due(keys, now, trustedSince(keys, found, now));
    if (step == CertificateRotation.Step.NONE) {
      return result(keys, found, now, served).withError(trust.inject(found, keys.trusted()));
    }
    CertificateSet next = rotation.after(step, keys, now, CaBundleInjector.all(found));
    Keys updated = new Keys(next.entries(), stored.flatMap(Keys::seen));
    return switch (store.save(updated)) {
      case StepOutcome.Done _, StepOutcome.Unchanged _ -> {
        LOG.info("Webhook certificate rotation step completed: {}", step);
        yield result(next, found, now, served).withError(trust.inject(found, next.trusted()));
      }
      case StepOutcome.Conflict(String why) ->
          result(keys, found, now, served).withError(saveError(why));
      case StepOutcome.Deferred(String why, var _, _) ->
          result(keys, found, now, served).withError(saveError(why));
      case StepOutcome.Failed(var failure) ->
          result(keys, found, now, served).withError(saveError(failure.message()));
    };
  }

  /**
   * Returns when the next CA was first seen in all bundles. Its time of issue is not used, because
   * the write to the bundles may have been delayed.
   */
  private Optional<Instant> trustedSince(
      CertificateSet keys, List<Registration> found, Instant now) {
    Optional<X509Certificate> next = keys.next().map(CertifiedKey::certificate);
    if (next.isEmpty() || !CaBundleInjector.includes(found, next.get())) {
      pendingCa = null;
      return Optional.empty();
    }
    PendingCa known = pendingCa;
    if (known == null || !known.authority().equals(next.get())) {
      pendingCa = new PendingCa(next.get(), now);
      return Optional.of(now);
    }
    return Optional.of(known.since());
  }

  /**
   * Chooses the certificate to serve, which is normally the one in the Secret. If the API server
   * does not trust the CA of that certificate yet, this replica keeps its current certificate,
   * provided that it has a valid one.
   */
  private static CertificateLoadResult result(
      CertificateSet keys, List<Registration> found, Instant now, Optional<CertifiedKey> served) {
    return hasChanged(keys, served)
            && !isTrusted(keys, found)
            && CertificateRotation.isValid(served, now)
        ? new CertificateLoadResult(Optional.empty(), terms(keys), Optional.empty())
        : new CertificateLoadResult(keys.serving(), terms(keys), Optional.empty());
  }

  private static boolean isTrusted(CertificateSet keys, List<Registration> found) {
    return keys.trusted().stream()
        .filter(keys::isServedBy)
        .anyMatch(authority -> CaBundleInjector.includes(found, authority));
  }

  /**
   * Chooses the certificate to serve when the CA bundles cannot be read. This replica keeps its
   * current certificate if that is valid, and otherwise uses the one in the Secret.
   */
  private static CertificateLoadResult resultWithoutBundles(
      CertificateSet keys, String why, Instant now, Optional<CertifiedKey> served) {
    Optional<CertifiedKey> offered =
        CertificateRotation.isValid(served, now) ? Optional.empty() : keys.serving();
    return new CertificateLoadResult(
        offered, terms(keys), Optional.of("the webhook configurations cannot be read: " + why));
  }

  private static boolean hasChanged(CertificateSet keys, Optional<CertifiedKey> served) {
    return !keys.serving()
        .map(CertifiedKey::certificate)
        .equals(served.map(CertifiedKey::certificate));
  }

  private static CertificateSet parse(Optional<Keys> stored) {
    return stored.map(Keys::entries).map(CertificateSet::read).orElse(CertificateSet.EMPTY);
  }

  private static SortedMap<String, Validity> terms(CertificateSet keys) {
    return CertificateLoadResult.validitiesOf(
        keys.serving(), keys.ca().map(CertifiedKey::certificate).stream().toList());
  }

  private static Optional<String> saveError(String why) {
    return Optional.of("the certificate Secret cannot be saved: " + why);
  }
}
