package io.acko.adapters.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.PrivateControlPlane;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Provokes each rejection on a real API server, so that a change of Kubernetes' wording is noticed.
 * With {@code -Dgolden.write=true}, it records the answers for {@link RecordedRejectionsTest}.
 */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProvokedRejectionsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Map<String, String> answers = new ConcurrentSkipListMap<>();
  private ControlPlane controlPlane;
  private KubernetesClient admin;
  private FakeWebhook webhooks;

  @BeforeAll
  void start(@TempDir Path folder)
      throws IOException, GeneralSecurityException, InterruptedException {
    controlPlane =
        PrivateControlPlane.start(ProvokedRejectionsTest::withDefaultPluginsAndTwoNodePorts);
    admin = controlPlane.newClient();
    webhooks = new FakeWebhook(folder);
  }

  private static List<String> withDefaultPluginsAndTwoNodePorts(List<String> flags) {
    return Stream.concat(
            flags.stream().filter(flag -> !flag.startsWith("--disable-admission-plugins")),
            Stream.of("--service-node-port-range=30000-30001"))
        .toList();
  }

  @AfterAll
  void stop() throws IOException {
    if (controlPlane == null) {
      return;
    }
    try (ControlPlane _ = controlPlane;
        KubernetesClient _ = admin;
        FakeWebhook _ = webhooks) {
      if (Boolean.getBoolean("golden.write")) {
        Files.write(RejectionCase.ANSWERS, answers.values());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("io.acko.adapters.kubernetes.client.RejectionCase#all")
  void answerIsRecognized(RejectionCase one) {
    prepare(one);
    JsonObject body = one.request().body();
    ApiPath path =
        collection(one, body).below("x").with("fieldManager", "acko").with("force", "true");
    ApiPath target = one.fields().has("dryRun", "false") ? path : path.with("dryRun", "All");
    Path kubeconfig =
        one.fields()
            .text("user")
            .map(controlPlane::kubeconfigFor)
            .orElseGet(controlPlane::kubeconfig);

    try (KubernetesClient client = controlPlane.newClient(kubeconfig)) {
      RestClient api = new RestClient(client, TIMEOUT);
      // The admission plugins see what the case has created only after a moment.
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> {
                ApiResponse response = api.patch(target, RestClient.ContentType.APPLY, body);
                if (response instanceof ApiResponse.Rejected rejected) {
                  answers.put(
                      one.name(), JsonPrinter.print(JsonObject.of(one.name(), rejected.status())));
                }
                assertThat(RejectionCase.reasonOf(response))
                    .as("%s", answers.get(one.name()))
                    .isEqualTo(one.reason());
              });
    }
  }

  private void prepare(RejectionCase one) {
    JsonObject metadata =
        JsonObject.of("name", one.name()).with("labels", one.fields().map("labels"));
    create(one, RejectionCase.yaml("apiVersion: v1\nkind: Namespace").with("metadata", metadata));
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                admin.serviceAccounts().inNamespace(one.name()).withName("default").get() != null);
    one.fields().objects("given").forEach(object -> create(one, object));
    one.fields()
        .optionalMap("webhook")
        .ifPresent(webhook -> create(one, webhooks.serve(one.name(), webhook)));
    if (one.fields().isTrue("terminating")) {
      admin.namespaces().withName(one.name()).delete();
    }
  }

  private void create(RejectionCase one, JsonObject object) {
    assertThat(new RestClient(admin, TIMEOUT).create(collection(one, object), object))
        .isInstanceOf(ApiResponse.Accepted.class);
  }

  private static ApiPath collection(RejectionCase one, JsonObject object) {
    String version = object.text("apiVersion").orElseThrow();
    String kind = object.text("kind").orElseThrow();
    String plural = kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie") + "s";
    boolean clusterScoped =
        version.startsWith("admission")
            || kind.equals("Namespace")
            || kind.equals("PersistentVolume");
    return clusterScoped
        ? new ApiPath((version.equals("v1") ? "/api/" : "/apis/") + version).below(plural)
        : ApiPath.collection(one.name(), version, plural);
  }
}
