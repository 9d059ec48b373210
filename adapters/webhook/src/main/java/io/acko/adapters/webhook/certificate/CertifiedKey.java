package io.acko.adapters.webhook.certificate;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A certificate with its key.
 *
 * @param chain the certificate itself first
 */
public record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {
  public CertifiedKey {
    chain = List.copyOf(chain);
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /** Without the key, since texts end in logs. */
  @Override
  public String toString() {
    return certificate().getSubjectX500Principal() + " until " + certificate().getNotAfter();
  }
}
