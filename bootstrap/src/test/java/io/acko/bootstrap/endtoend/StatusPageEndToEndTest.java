package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.Wiring;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.lifecycle.Operator;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the status page of a running operator. */
@WithControlPlane
class StatusPageEndToEndTest {
  private static final int LOOKS = 50;

  @Test
  void leaderAndFollowerServePageFromCache(ControlPlane controlPlane)
      throws IOException, InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        HttpClient http = HttpClient.newHttpClient()) {
      rig.stopOperator();
      int leading = WebhookFixture.freePort();
      int following = WebhookFixture.freePort();
      rig.startOperator(settings(rig, leading));
      rig.awaitLeader();
      Operator follower = Wiring.operator(settings(rig, following), rig.clock);
      try {
        follower.start(() -> {});
        rig.apply(Path.of("samples/memory-3.yaml"));
        rig.awaitStatus("memory-3", "completion", _ -> rig.isConverged("memory-3"));

        for (int port : List.of(leading, following)) {
          await("the page at " + port)
              .atMost(OperatorFixture.TIMEOUT)
              .untilAsserted(
                  () ->
                      assertThat(page(http, port))
                          .contains("3/3 pods ready", "memory-3-0-2", "Healthy"));
        }
        assertThat(page(http, leading)).contains("This replica is the leader.");
        assertThat(page(http, following)).contains("This replica is not the leader");

        IdleAssertions.assertNoWrites(rig);
        // Each operator checks its caches and looks for optional CRDs every 20 seconds of real
        // time. Those requests can fall into one round, but a request of the page is in every
        // round.
        await("100 page loads without an API request")
            .atMost(OperatorFixture.TIMEOUT)
            .untilAsserted(
                () -> {
                  AuditLog.Mark mark = rig.controlPlane.auditLog().mark();
                  for (int i = 0; i < LOOKS; i++) {
                    page(http, leading);
                    page(http, following);
                  }
                  assertThat(rig.requests(mark)).isEmpty();
                });
      } finally {
        follower.close();
      }
    }
  }

  private static Map<Setting, String> settings(OperatorFixture rig, int port) {
    return Map.of(
        Setting.KUBECONFIG, rig.controlPlane.kubeconfig().toString(),
        Setting.NAMESPACE, rig.namespace.name(),
        Setting.LEASE_NAMESPACE, rig.namespace.name(),
        Setting.TELEMETRY_PORT, "0",
        Setting.STATUS_PAGE_PORT, String.valueOf(port));
  }

  private static String page(HttpClient http, int port) throws IOException, InterruptedException {
    URI uri = URI.create("http://localhost:" + port + "/");
    return http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
  }
}
