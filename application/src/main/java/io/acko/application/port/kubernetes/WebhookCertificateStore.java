package io.acko.application.port.kubernetes;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Stores the webhook's certificates and CA bundles, which all operator replicas share. No method
 * throws.
 */
@Provisional
public interface WebhookCertificateStore {

  /** Returns the stored keys and certificates. */
  ReadResult<Keys> keys();

  /** Saves the keys, unless the stored ones have changed since they were read. */
  StepOutcome save(Keys keys);

  /** Returns the installed webhook configurations, which may be none. */
  Reading<List<Registration>> registrations();

  /**
   * Replaces the CA bundle of a configuration, unless it has changed since it was read.
   *
   * @param bundle concatenated PEM certificates
   */
  StepOutcome setCaBundle(Registration registration, String bundle);

  /**
   * The contents of the certificate Secret.
   *
   * @param entries PEM data by name, including private keys
   * @param seen the UID and version that were read; empty if the Secret does not exist yet
   */
  record Keys(SortedMap<String, String> entries, Optional<WritePrecondition> seen) {
    public Keys {
      entries = ImmutableSortedMap.copyOf(entries);
    }

    /** Omits the values, so that private keys are never logged. */
    @Override
    public String toString() {
      return "Keys" + entries.keySet();
    }
  }

  /**
   * A mutating or validating webhook configuration for this webhook.
   *
   * @param injected whether another controller, such as cert-manager, manages its CA bundle
   * @param bundles the PEM CA bundle of each of its webhooks; an empty string if unset
   */
  record Registration(String name, WritePrecondition seen, boolean injected, List<String> bundles) {
    public Registration {
      bundles = List.copyOf(bundles);
    }
  }
}
