package io.acko.adapters.webhook.server;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.acko.adapters.webhook.certificate.CertificateReloader;
import io.acko.adapters.webhook.certificate.ReloadableKeyStore;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Serves the webhook with the JDK's HTTPS server. */
public final class AdmissionServer implements WebhookServer {
  static {
    ServerLimits.apply();
  }

  /** How long running requests may take to complete during shutdown. */
  private static final int SHUTDOWN_SECONDS = 5;

  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  private final int port;
  private final ReloadableKeyStore keys;
  private final CertificateReloader reloader;
  private final AdmissionHandler handler;
  private final BodyReader bodies = new BodyReader();
  private final ReviewExecutor reviewExecutor;
  private final Executor exchanges;
  private @Nullable HttpsServer server;

  public AdmissionServer(
      int port,
      ReloadableKeyStore keys,
      CertificateReloader reloader,
      AdmissionHandler handler,
      Executor exchanges) {
    this(port, keys, reloader, handler, exchanges, new ReviewExecutor(ServerLimits.REVIEW_TIMEOUT));
  }

  public AdmissionServer(
      int port,
      ReloadableKeyStore keys,
      CertificateReloader reloader,
      AdmissionHandler handler,
      Executor exchanges,
      ReviewExecutor reviewExecutor) {
    this.exchanges = exchanges;
    this.reviewExecutor = reviewExecutor;
    this.port = port;
    this.keys = keys;
    this.reloader = reloader;
    this.handler = handler;
  }

  @Override
  public synchronized void start() {
    if (server == null) {
      // Initializes the serializer now, so that it does not use up the first request's timeout.
      AdmissionResponses.review("", AdmissionResponses.badRequest(""));
      listen();
      reloader.start();
    }
  }

  private void listen() {
    try {
      HttpsServer https = HttpsServer.create(new InetSocketAddress(port), /* backlog= */ 1024);
      https.setHttpsConfigurator(configurator());
      https.setExecutor(exchanges);
      for (WebhookPath.Task task : WebhookPath.Task.values()) {
        for (ValidatedResourceKind kind : ValidatedResourceKind.values()) {
          WebhookPath target = new WebhookPath(task, kind);
          https.createContext(
              target.path(), new ReviewHandler(target, handler, bodies, reviewExecutor));
        }
      }
      https.createContext(
          "/",
          exchange -> {
            try (exchange) {
              ReviewHandler.send(exchange, HttpReply.error(404, "unknown webhook path"));
            }
          });
      https.start();
      server = https;

    } catch (IOException taken) {
      throw new UncheckedIOException("Cannot listen on port " + port + ": " + taken, taken);
    }
  }

  private HttpsConfigurator configurator() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keys}, null, null);
      return new HttpsConfigurator(context) {
        @Override
        public void configure(HttpsParameters parameters) {
          SSLParameters tls = getSSLContext().getDefaultSSLParameters();
          tls.setProtocols(PROTOCOLS);
          parameters.setSSLParameters(tls);
        }
      };
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("this JDK does not support TLS", impossible);
    }
  }

  /** Returns the listening port, or empty if the server is not running. */
  synchronized OptionalInt port() {
    return server == null ? OptionalInt.empty() : OptionalInt.of(server.getAddress().getPort());
  }

  @Override
  public Optional<String> notReadyReason() {
    return reloader.notReadyReason();
  }

  @Override
  public boolean isStuck() {
    return reviewExecutor.isStuck();
  }

  @Override
  public synchronized void close() {
    reloader.close();
    if (server != null) {
      server.stop(SHUTDOWN_SECONDS);
      server = null;
    }

    reviewExecutor.close();
  }
}
