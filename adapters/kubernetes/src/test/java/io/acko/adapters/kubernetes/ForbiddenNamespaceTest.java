package io.acko.adapters.kubernetes;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.adapters.kubernetes.informer.ConversionCache;
import io.acko.adapters.kubernetes.informer.InformerClusterWatch;
import io.acko.adapters.kubernetes.leader.ApiLeaseStore;
import io.acko.adapters.kubernetes.leader.LeaderElectionLoop;
import io.acko.adapters.kubernetes.leader.LeaseElector;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The server forbids the namespace {@code gone}, has no CRDs in {@code bare} and fails for {@code
 * broken}.
 */
class ForbiddenNamespaceTest {
  private final HttpServer server;
  private final KubernetesClient client;

  ForbiddenNamespaceTest() throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress("127.0.0.1", 0), 0, "/", ForbiddenNamespaceTest::serve);
    server.start();
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
            .withRequestRetryBackoffLimit(0)
            .build();
    client = new KubernetesClientBuilder().withConfig(config).build();
  }

  @AfterEach
  void end() {
    client.close();
    server.stop(0);
  }

  @Test
  void forbiddenNamespaceDoesNotBlockOthers() {
    try (ClusterWatch watch = watching("a", "gone")) {
      await().atMost(Duration.ofSeconds(30)).until(watch::synced);
    }
  }

  @Test
  @Tag("full")
  void notSyncedIfAllForbiddenOrListFails() {
    try (ClusterWatch forbidden = watching("gone");
        ClusterWatch early = watching("a", "broken")) {
      await().during(Duration.ofSeconds(2)).until(() -> !forbidden.synced() && !early.synced());
    }
  }

  @Test
  void missingCrdAndMissingPermissionAreNamed() {
    try (ClusterWatch forbidden = watching("gone");
        ClusterWatch bare = watching("bare")) {
      awaitError(
          forbidden, "may not list and watch aerospikeclusters.acko.io in the namespace gone");
      awaitError(bare, "The CRD aerospikeclusters.acko.io is not installed");
    }
  }

  @Test
  @Tag("full")
  void forbiddenLeaseIsNamed() {
    Duration second = Duration.ofSeconds(1);
    var settings =
        new KubernetesSettings.LeaseSettings(
            "gone", "acko", "a", second.multipliedBy(6), second.multipliedBy(4), second);
    var store = new ApiLeaseStore(new RestClient(client, Duration.ofSeconds(10)), "gone", "acko");
    try (var election =
        new LeaderElectionLoop(
            new LeaseElector(store, settings, System::nanoTime, Instant::now), second)) {
      election.start(() -> {}, () -> {});

      await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> election.notReadyReason().orElse("").contains("update the Lease gone/acko"));
    }
  }

  private static void awaitError(ClusterWatch watch, String text) {
    await().atMost(Duration.ofSeconds(30)).until(() -> watch.syncError().orElse("").contains(text));
  }

  private ClusterWatch watching(String... namespaces) {
    var conversions = new ConversionCache();
    ClusterWatch watch =
        new InformerClusterWatch(client, Set.of(namespaces), conversions, Instant::now);
    watch.start(_ -> {});
    return watch;
  }

  private static void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String asked = exchange.getRequestURI().toString();
      if (asked.contains("/a/") && !asked.contains("watch=true")) {
        exchange.sendResponseHeaders(200, 0);
        exchange
            .getResponseBody()
            .write(
                "{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[]}"
                    .getBytes(StandardCharsets.UTF_8));
      } else {
        exchange.sendResponseHeaders(
            asked.contains("/gone/") ? 403 : asked.contains("/bare/") ? 404 : 500, -1);
      }
    }
  }
}
