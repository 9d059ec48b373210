package io.acko.bootstrap.life;

import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * What Java works out once before its first handshake, a fifth of a second, done on another
 * processor while the operator is wired.
 */
public final class TlsWarmUp {
  private TlsWarmUp() {}

  /** Returns at once; nothing waits for it. */
  public static void begin() {
    Thread.ofPlatform().daemon().name("tls-warm-up").start(TlsWarmUp::greetNobody);
  }

  private static void greetNobody() {
    try {
      SSLEngine engine = SSLContext.getDefault().createSSLEngine();
      engine.setUseClientMode(true);
      engine.beginHandshake();
    } catch (NoSuchAlgorithmException | SSLException _) {
      // The handshake that counts will tell what is wrong.
    }
  }
}
