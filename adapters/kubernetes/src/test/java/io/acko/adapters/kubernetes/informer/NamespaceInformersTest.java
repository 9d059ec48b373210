package io.acko.adapters.kubernetes.informer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The server answers lists unless it forbids them, and cannot serve a watch. */
@Tag("full")
class NamespaceInformersTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String EMPTY_LIST =
      "{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[]}";

  private final HttpServer server;
  private final KubernetesClient client;
  private final NamespaceInformers informers;
  private volatile boolean forbids = true;

  NamespaceInformersTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::serve);
    server.start();
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
            .withRequestRetryBackoffLimit(0)
            .withWatchReconnectInterval(100)
            .build();
    client = new KubernetesClientBuilder().withConfig(config).build();
    informers =
        new NamespaceInformers(new InformerFactory(client, Optional.of("a")), Instant.EPOCH);
  }

  @AfterEach
  void end() {
    informers.stop();
    client.close();
    server.stop(0);
  }

  /** The ages of the caches of a forbidden namespace are not reported, so they raise no alert. */
  @Test
  void namespaceIsForbiddenOnlyUntilItCanBeReadAgain() {
    informers.start(new EnqueueOwnerHandler(informers, new ConversionCache(), _ -> {}));
    await().atMost(TIMEOUT).until(informers::isForbidden);
    assertThat(isForbiddenAfterCheck()).isTrue();

    forbids = false;

    await().atMost(TIMEOUT).until(() -> !isForbiddenAfterCheck());
  }

  private boolean isForbiddenAfterCheck() {
    informers.check(Instant.EPOCH);
    return informers.isForbidden();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (forbids || exchange.getRequestURI().toString().contains("watch=true")) {
        exchange.sendResponseHeaders(forbids ? 403 : 500, -1);
        return;
      }
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(EMPTY_LIST.getBytes(UTF_8));
    }
  }
}
