package io.acko.adapters.webhook.certificate;

import java.time.Instant;
import java.util.Optional;

/** Where keys come from; looked at again and again. */
public interface CertificateSource {

  /**
   * Looks, and does what is due.
   *
   * @param served what is served so far
   */
  CertificateLoadResult look(Instant now, Optional<CertifiedKey> served);
}
