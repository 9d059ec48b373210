package io.acko.adapters.kubernetes.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Plays the admission webhooks of other products. */
final class FakeWebhook implements AutoCloseable {
  private static final String PASSWORD = "unused";

  private final HttpsServer server;
  private final String caBundle;

  FakeWebhook(Path folder) throws IOException, GeneralSecurityException, InterruptedException {
    Path file = folder.resolve("webhook.p12");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-alias", "a", "-keyalg", "EC", "-dname", "CN=webhook"));
    command.addAll(List.of("-ext", "san=ip:127.0.0.1", "-storepass", PASSWORD));
    command.addAll(List.of("-keystore", file.toString()));
    new ProcessBuilder(command).start().waitFor();
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    String certificate =
        Base64.getMimeEncoder().encodeToString(store.getCertificate("a").getEncoded());
    caBundle =
        base64("-----BEGIN CERTIFICATE-----\n" + certificate + "\n-----END CERTIFICATE-----\n");
    KeyManagerFactory identity = KeyManagerFactory.getInstance("PKIX");
    identity.init(store, PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(identity.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.start();
  }

  /** Serves the webhook of a case, and returns the configuration that registers it. */
  JsonObject serve(String namespace, JsonObject webhook) {
    server.createContext(
        "/" + namespace,
        exchange -> {
          try (exchange) {
            String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            byte[] body = review(JsonConverter.parseObject(request), webhook).getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    return RejectionCase.yaml(
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: %1$sWebhookConfiguration
        metadata: {name: %2$s}
        webhooks:
          - name: policy.example.com
            admissionReviewVersions: [v1]
            sideEffects: None
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %2$s}}
            rules:
              - {apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [pods, statefulsets]}
            clientConfig: {url: "https://127.0.0.1:%3$d/%2$s", caBundle: %4$s}
        """
            .formatted(
                webhook.has("patch") ? "Mutating" : "Validating",
                namespace,
                webhook.isTrue("down") ? 1 : server.getAddress().getPort(),
                caBundle));
  }

  private static String review(JsonObject request, JsonObject webhook) {
    JsonObject verdict =
        webhook.has("patch")
            ? JsonObject.of("patch", base64(JsonPrinter.print(webhook.list("patch"))))
                .with("patchType", JsonValue.of("JSONPatch"))
            : webhook;
    JsonObject response =
        verdict
            .with("allowed", JsonValue.of(webhook.has("patch")))
            .with("uid", request.at("request", "uid").orElseThrow());
    return JsonPrinter.print(request.without("request").with("response", response));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
