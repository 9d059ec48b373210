package io.acko.adapters.kubernetes.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.application.plan.RenderedManifests;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The API server of the other tests is shared, so it must not get OpenShift's API group. */
class OpenShiftDetectorTest {
  private static final ObservedCluster CLUSTER =
      RenderedManifests.withoutObjects(
          RenderedManifests.fresh(
              new ClusterKey("default", "demo"),
              RenderedManifests.NOT_CREATED_YET,
              ClusterSpec.read(JsonObject.EMPTY)));

  private final HttpServer discovery;
  private final KubernetesClient client;
  private final OpenShiftDetector detector;
  private volatile int code = 200;
  private volatile String group = "apps";

  OpenShiftDetectorTest() throws IOException {
    discovery = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    discovery.createContext(
        "/apis",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(code, 0);
            exchange
                .getResponseBody()
                .write("{\"groups\": [{\"name\": \"%s\"}]}".formatted(group).getBytes(UTF_8));
          }
        });
    discovery.start();
    client =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(Config.empty())
                    .withMasterUrl("http://127.0.0.1:" + discovery.getAddress().getPort())
                    .withRequestRetryBackoffLimit(0)
                    .build())
            .build();
    detector =
        new OpenShiftDetector(
            new UncachedReader(
                new RestClient(client, Duration.ofMinutes(1)), new KubernetesFailureMapper()));
  }

  @AfterEach
  void stop() {
    client.close();
    discovery.stop(0);
  }

  @Test
  void plainKubernetesIsNotOpenShift() {
    assertThat(detect()).contains(false);
  }

  @Test
  void keepsTheFirstAnswerAndNeverGuesses() {
    group = "security.openshift.io";
    code = 503;
    assertThat(detect()).isEmpty();

    code = 200;
    assertThat(detect()).contains(true);

    code = 503;
    assertThat(detect()).contains(true);
  }

  private Optional<Boolean> detect() {
    return detector
        .addTo(new ReadResult.Found<>(CLUSTER))
        .found()
        .map(cluster -> cluster.kubernetes().openShift());
  }
}
