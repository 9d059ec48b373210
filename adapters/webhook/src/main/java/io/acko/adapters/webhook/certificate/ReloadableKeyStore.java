package io.acko.adapters.webhook.certificate;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A TLS key manager whose certificate can be replaced without closing connections.
 *
 * <p>A handshake looks up an alias, then its key and chain. Each certificate has its own alias, so
 * a handshake during a reload gets a matching pair.
 */
public final class ReloadableKeyStore extends X509ExtendedKeyManager {
  private final Map<String, CertifiedKey> byName = new ConcurrentHashMap<>();
  private volatile @Nullable Current current;
  private int changes;

  private record Current(String name, CertifiedKey identity) {}

  /** Serves this certificate on new connections. Does nothing if it is the current one. */
  synchronized void use(CertifiedKey identity) {
    Current before = current;
    if (before != null && before.identity().certificate().equals(identity.certificate())) {
      return;
    }
    changes++;
    Current next = new Current("serving-" + changes, identity);
    byName.put(next.name(), identity);
    current = next;
    // Keep the previous certificate for running handshakes, and remove the one before it. Any
    // handshake that chose that older certificate has timed out by now.
    byName.remove("serving-" + (changes - 2));
  }

  public Optional<CertifiedKey> served() {
    return Optional.ofNullable(current).map(Current::identity);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
    return chosen(keyType);
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, Socket socket) {
    return chosen(keyType);
  }

  private @Nullable String chosen(String keyType) {
    Current now = current;
    return now != null && keyType.equals(now.identity().certificate().getPublicKey().getAlgorithm())
        ? now.name()
        : null;
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String name) {
    CertifiedKey identity = byName.get(name);
    return identity == null ? null : identity.chain().toArray(X509Certificate[]::new);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String name) {
    CertifiedKey identity = byName.get(name);
    return identity == null ? null : identity.key();
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    String name = chosen(keyType);
    return name == null ? null : new String[] {name};
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
    return null;
  }
}
