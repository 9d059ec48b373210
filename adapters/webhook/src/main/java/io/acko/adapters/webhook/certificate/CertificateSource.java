package io.acko.adapters.webhook.certificate;

import java.time.Instant;
import java.util.Optional;

/** Provides the serving certificate. It is polled periodically. */
public interface CertificateSource {

  /**
   * Loads the certificates and performs any rotation step that is due.
   *
   * @param served the certificate that is currently served
   */
  CertificateLoadResult load(Instant now, Optional<CertifiedKey> served);
}
