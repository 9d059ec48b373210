package io.acko.adapters.webhook.certificate;

import io.acko.application.port.kubernetes.WebhookCertificateStore;
import io.acko.application.port.kubernetes.WebhookCertificateStore.Registration;
import io.acko.domain.plan.StepOutcome;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Maintains the {@code caBundle} of the webhook configurations. */
final class CaBundleInjector {
  private final WebhookCertificateStore store;

  CaBundleInjector(WebhookCertificateStore store) {
    this.store = store;
  }

  /** Returns whether every installed webhook trusts the CA. */
  static boolean includes(List<Registration> registrations, X509Certificate authority) {
    return bundles(registrations).allMatch(bundle -> bundle.contains(authority));
  }

  /** Returns every CA that at least one webhook trusts. */
  static List<X509Certificate> all(List<Registration> registrations) {
    return bundles(registrations).flatMap(Collection::stream).distinct().toList();
  }

  /**
   * Sets the bundles to exactly these CAs, and returns the error if there is one. A configuration
   * is skipped if another controller, such as cert-manager, manages its bundle.
   */
  Optional<String> inject(List<Registration> registrations, List<X509Certificate> authorities) {
    Set<X509Certificate> desired = Set.copyOf(authorities);
    Optional<String> error = Optional.empty();
    for (Registration registration : registrations) {
      if (!registration.injected()
          && !bundles(List.of(registration)).allMatch(desired::equals)
          && store.setCaBundle(registration, Pem.text(authorities))
              instanceof StepOutcome.Failed(var failure)) {
        error =
            Optional.of(
                "the CA bundle of " + registration.name() + " cannot be set: " + failure.message());
      }
    }
    return error;
  }

  private static Stream<Set<X509Certificate>> bundles(List<Registration> registrations) {
    return registrations.stream()
        .flatMap(registration -> registration.bundles().stream())
        .map(bundle -> new HashSet<>(Pem.certificates(bundle)));
  }
}
