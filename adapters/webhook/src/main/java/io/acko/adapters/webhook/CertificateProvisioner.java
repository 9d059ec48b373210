package io.acko.adapters.webhook;

import java.util.Optional;

/** Creates or rotates the webhook's certificates once, for the install command. */
public interface CertificateProvisioner {

  /** Performs any step that is due, and returns the error if there is one. */
  Optional<String> provision();
}
