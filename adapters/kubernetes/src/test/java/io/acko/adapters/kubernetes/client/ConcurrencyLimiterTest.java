package io.acko.adapters.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.acko.adapters.kubernetes.KubernetesModule;
import io.acko.adapters.kubernetes.informer.ConversionCache;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server blocks {@code /slow} until released and throttles {@code /busy}. */
class ConcurrencyLimiterTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final List<String> arrived = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> let = new CompletableFuture<>();
  private final AtomicBoolean leads = new AtomicBoolean(true);
  private final HttpServer server;
  private final KubernetesClient client;

  ConcurrencyLimiterTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::serve);
    server.setExecutor(Thread::startVirtualThread);
    server.start();
    String address = "http://127.0.0.1:" + server.getAddress().getPort();
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(address)
            .withRequestRetryBackoffLimit(0)
            .build();
    client = new KubernetesClientBuilder().withConfig(config).build();
  }

  @AfterEach
  void end() {
    let.complete(true);
    client.close();
    server.stop(0);
  }

  @Test
  @Tag("full")
  void queuesExcessRequestsInOrder() {
    ConcurrencyLimiter limit = withOneSlowOf(1);
    assertThat(limit.hasWaitingRequests()).isFalse();
    waiting(limit, "/a");
    waiting(limit, "/b");
    CompletableFuture<ApiResponse> last = waiting(limit, "/c");
    await().during(Duration.ofMillis(300)).until(() -> arrived.size() == 1);
    assertThat(limit.hasWaitingRequests()).isTrue();

    let.complete(true);

    assertThat(last.join()).isInstanceOf(ApiResponse.Accepted.class);
    assertThat(arrived).containsExactly("/slow", "/a", "/b", "/c");
  }

  @Test
  void slowClusterUsesOnlyOnePermit() {
    ConcurrencyLimiter limit = withOneSlowOf(2);

    for (int i = 0; i < 5; i++) {
      assertThat(get(limit, "/quick", LONG)).isInstanceOf(ApiResponse.Accepted.class);
    }
  }

  @Test
  void queueTimeoutNamesTheOption() {
    ApiResponse answer = get(withOneSlowOf(1), "/late", Duration.ofMillis(200));

    assertThat(answer)
        .isInstanceOf(ApiResponse.NoResponse.class)
        .asString()
        .contains("--requests-in-flight");
    assertThat(arrived).containsExactly("/slow");
  }

  @Test
  @Tag("full")
  void dropsQueuedRequestAfterLeaseExpires() {
    ConcurrencyLimiter limit = withOneSlowOf(1);
    CompletableFuture<ApiResponse> stale = waiting(limit, "/stale");

    leads.set(false);
    let.complete(true);

    assertThat(stale.join()).isInstanceOf(ApiResponse.NoResponse.class);
    get(limit, "/follower", LONG);
    assertThat(arrived).containsExactly("/slow", "/follower");
  }

  @Test
  void blocksLeaderWriteAfterLeaseExpiresDuringRead() {
    RestClient api = new RestClient(client, LONG, new ConcurrencyLimiter(1, leads::get));
    var settings =
        KubernetesSettings.defaults(
            Optional.empty(), KubernetesSettings.LeaseSettings.defaults("ops", "one"), "1");
    var owner =
        client
            .getKubernetesSerialization()
            .unmarshal(
                "metadata: {name: a, namespace: b, uid: c, resourceVersion: '2', generation: 1}",
                GenericKubernetesResource.class);
    Manifest manifest =
        new Manifest(new ObjectRef(ObjectKind.SERVICE, "deposing"), JsonObject.EMPTY);

    KubernetesModule.writer(api, new KubernetesFailureMapper())
        .write(
            new ConversionCache().cluster(owner),
            new WriteStep.Apply(manifest, Optional.of(new Uid("u"))));

    assertThat(arrived).hasSize(1);
    assertThat(api.replace(new ApiPath("/keys"), JsonObject.EMPTY))
        .isInstanceOf(ApiResponse.Accepted.class);
  }

  @ParameterizedTest
  @CsvSource({"7, PT7S", "soon,", "-1,", "99999999999999999999,"})
  void parsesRetryAfterSeconds(String header, @Nullable Duration wait) {
    assertThat(get(ConcurrencyLimiter.none(), "/busy?" + header, LONG))
        .isInstanceOfSatisfying(
            ApiResponse.Rejected.class,
            one -> {
              assertThat(one.code()).isEqualTo(429);
              assertThat(one.answer().retryAfter()).isEqualTo(Optional.ofNullable(wait));
            });
  }

  private ConcurrencyLimiter withOneSlowOf(int places) {
    ConcurrencyLimiter limit = new ConcurrencyLimiter(places, leads::get);
    waiting(limit, "/slow");
    await().atMost(LONG).until(() -> !arrived.isEmpty());
    return limit;
  }

  private CompletableFuture<ApiResponse> waiting(ConcurrencyLimiter limit, String path) {
    CompletableFuture<ApiResponse> answer = new CompletableFuture<>();
    Thread reconcileRun = Thread.startVirtualThread(() -> answer.complete(get(limit, path, LONG)));
    await().atMost(LONG).until(() -> reconcileRun.getState() == Thread.State.TIMED_WAITING);
    return answer;
  }

  private ApiResponse get(ConcurrencyLimiter limit, String path, Duration timeout) {
    return new RestClient(client, timeout, limit).get(new ApiPath(path));
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      arrived.add(path);
      if (path.equals("/slow")) {
        let.join();
      }
      if (path.endsWith("/deposing")) {
        leads.set(false);
      }
      boolean busy = path.equals("/busy");
      if (busy) {
        exchange.getResponseHeaders().add("Retry-After", exchange.getRequestURI().getQuery());
      }
      exchange.sendResponseHeaders(busy ? 429 : 200, 2);
      exchange.getResponseBody().write(new byte[] {'{', '}'});
    }
  }
}
