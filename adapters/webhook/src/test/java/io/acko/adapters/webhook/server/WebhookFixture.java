package io.acko.adapters.webhook.server;

import io.acko.adapters.crd.cron.UnixCronCalendar;
import io.acko.adapters.crd.mapping.BoundedJson;
import io.acko.adapters.simulation.kubernetes.SimulatedWebhookCertificateStore;
import io.acko.adapters.webhook.certificate.CertificateIssuer;
import io.acko.adapters.webhook.certificate.CertificateReloader;
import io.acko.adapters.webhook.certificate.CertificateRotation;
import io.acko.adapters.webhook.certificate.CertificateTimes;
import io.acko.adapters.webhook.certificate.ReloadableKeyStore;
import io.acko.adapters.webhook.certificate.SelfManagedCertificates;
import io.acko.adapters.webhook.certificate.SubjectAltNames;
import io.acko.application.usecase.AdmitResource;
import io.acko.domain.Clusters;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** A webhook server on the loopback address, with clients that trust its CA bundle. */
final class WebhookFixture implements AutoCloseable {
  static final String CLUSTERS = "/validate-acko-io-v1alpha1-aerospikecluster";
  static final String CLUSTER_DEFAULTS = "/mutate-acko-io-v1alpha1-aerospikecluster";
  static final String TEMPLATES = "/validate-acko-io-v1alpha1-aerospikeclustertemplate";
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** The system property with which {@link SlowClientTest} shortens the limit for a request. */
  static final String REQUEST_SECONDS = "webhook.requestSeconds";

  static {
    // The production limits would cut off a test's request on a busy machine.
    String unreached = String.valueOf(TIMEOUT.multipliedBy(2).toSeconds());
    System.setProperty(
        "sun.net.httpserver.maxReqTime", System.getProperty(REQUEST_SECONDS, unreached));
    System.setProperty("sun.net.httpserver.maxRspTime", unreached);
  }

  final SimulatedWebhookCertificateStore registry = new SimulatedWebhookCertificateStore();
  final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
  final CertificateReloader keeper;
  final AdmissionServer server;
  private final ReloadableKeyStore keys = new ReloadableKeyStore();

  WebhookFixture() {
    this(
        new AdmitResource(
            _ -> new ReadResult.NotFound<>(), WebhookFixture::observed, new UnixCronCalendar()));
  }

  WebhookFixture(AdmitResource admission) {
    this(admission, TIMEOUT);
  }

  /**
   * Starts the server.
   *
   * @param limit the timeout of one review
   */
  WebhookFixture(AdmitResource admission, Duration limit) {
    registry.install("mutating", 2);
    registry.install("validating", 2);
    CertificateRotation rotation =
        new CertificateRotation(
            new CertificateIssuer(CertificateTimes.DEFAULT.lifetime()),
            CertificateTimes.DEFAULT,
            SubjectAltNames.ofService("webhook", "acko").and("127.0.0.1"));
    keeper =
        new CertificateReloader(
            new SelfManagedCertificates(registry, () -> true, rotation),
            keys,
            _ -> {},
            now::get,
            Duration.ofHours(1));
    keeper.reload();
    server =
        new AdmissionServer(
            0,
            keys,
            keeper,
            new AdmissionHandler(admission),
            Thread::startVirtualThread,
            new ReviewExecutor(limit));
    server.start();
  }

  /** Knows one cluster of three nodes. */
  private static ReadResult<ObservedCluster> observed(io.acko.domain.spec.ClusterKey key) {
    return key.equals(Clusters.KEY)
        ? new ReadResult.Found<>(Clusters.bare(Clusters.resource(Clusters.spec(3))))
        : new ReadResult.NotFound<>();
  }

  ReloadableKeyStore serving() {
    return keys;
  }

  int port() {
    return server.port().orElseThrow();
  }

  SSLContext trusting() {
    return trusting(registry.registrations().known().orElseThrow().getFirst().bundles().getFirst());
  }

  static SSLContext trusting(String bundle) {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      int number = 0;
      for (var certificate :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(
                  new ByteArrayInputStream(bundle.getBytes(StandardCharsets.UTF_8)))) {
        store.setCertificateEntry("authority-" + number++, certificate);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  HttpClient client() {
    return HttpClient.newBuilder()
        .sslContext(trusting())
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(TIMEOUT)
        .build();
  }

  /** Opens a TLS connection and completes the handshake. */
  SSLSocket connect() throws IOException {
    SSLSocket socket = (SSLSocket) trusting().getSocketFactory().createSocket("127.0.0.1", port());
    socket.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
    socket.startHandshake();
    return socket;
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port() + path))
        .timeout(TIMEOUT);
  }

  HttpResponse<String> post(HttpClient client, String path, byte[] body) {
    return send(
        client,
        request(path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build());
  }

  HttpResponse<String> post(HttpClient client, String path, JsonValue review) {
    return post(client, path, JsonPrinter.print(review).getBytes(StandardCharsets.UTF_8));
  }

  /** Sends a review and returns its response field. */
  JsonObject answer(HttpClient client, String path, JsonValue review) {
    return response(post(client, path, review).body());
  }

  static JsonObject response(String review) {
    return BoundedJson.ofReview(review.getBytes(StandardCharsets.UTF_8))
        .orElseThrow()
        .map("response");
  }

  static HttpResponse<String> send(HttpClient client, HttpRequest request) {
    try {
      return client.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
