package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.cluster.Clusters;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.FreePort;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.bootstrap.CliRunner;
import io.acko.bootstrap.Wiring;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.lifecycle.Operator;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.awaitility.core.ConditionFactory;

/**
 * A real API server that calls the operator's webhook. The operator has only the permissions that
 * {@code acko rbac} prints. No pods run.
 */
final class WebhookFixture implements AutoCloseable {
  static final Duration TIMEOUT = OperatorFixture.TIMEOUT;

  final KubernetesClient client;
  final ScratchNamespace namespace;
  final MovableClock clock = new MovableClock();
  private final KubernetesClient withoutRetries;
  private final ControlPlane controlPlane;
  private final int port = freePort();
  private Optional<Operator> operator = Optional.empty();

  /**
   * @param ahead the offset of the operator's clock from the API server's
   */
  WebhookFixture(ControlPlane controlPlane, Duration ahead) {
    this.controlPlane = controlPlane;
    client = controlPlane.newClient();
    OperatorFixture.installCrds(client);
    withoutRetries =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(client.getConfiguration())
                    .withRequestRetryBackoffLimit(0)
                    .build())
            .build();
    namespace = ScratchNamespace.create(client, "webhook");
    clock.forward(ahead);
    String role = Wiring.run("rbac", "--lease-namespace", name(), "--webhook-name", name());
    for (HasMetadata object : client.load(stream(role)).items()) {
      client.resource(object).serverSideApply();
    }
  }

  /** Returns a fixture whose webhook is installed and serving. */
  static WebhookFixture running(ControlPlane controlPlane) {
    WebhookFixture rig = new WebhookFixture(controlPlane, Duration.ZERO);
    rig.install();
    rig.startOperator();
    rig.awaitServing();
    return rig;
  }

  /** Objects are named after the namespace, to avoid collisions with other tests. */
  private String name() {
    return namespace.name();
  }

  void startOperator() {
    Operator fresh =
        Wiring.operator(settings(controlPlane.kubeconfigForAccount(name(), name())), clock);
    fresh.start(() -> {});
    operator = Optional.of(fresh);
  }

  private Map<Setting, String> settings(Path kubeconfig) {
    Map<Setting, String> given = new EnumMap<>(Setting.class);
    given.put(Setting.KUBECONFIG, kubeconfig.toString());
    given.put(Setting.NAMESPACE, name());
    given.put(Setting.LEASE_NAMESPACE, name());
    given.put(Setting.TELEMETRY_PORT, "0");
    given.put(Setting.WEBHOOK, "self-managed");
    given.put(Setting.WEBHOOK_NAME, name());
    given.put(Setting.WEBHOOK_PORT, String.valueOf(port));
    given.put(Setting.WEBHOOK_URL, url());
    return given;
  }

  void stopOperator() {
    operator.ifPresent(Operator::close);
    operator = Optional.empty();
  }

  /** Runs the webhook installation as administrator, with the operator's clock. */
  void install() {
    CliRunner.Result result =
        new CliRunner()
            .at(clock)
            .run(
                "webhook",
                "--install",
                "--kubeconfig",
                controlPlane.kubeconfig().toString(),
                "--namespace",
                name(),
                "--lease-namespace",
                name(),
                "--webhook-name",
                name(),
                "--webhook-url",
                url());
    assertThat(result.code()).as(result.err()).isZero();
  }

  private String url() {
    return "https://127.0.0.1:" + port;
  }

  MixedOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      clusters() {
    return Clusters.of(client);
  }

  /** For requests that must fail with status 500, which the client would retry for 20 s. */
  Resource<GenericKubernetesResource> withoutRetries(GenericKubernetesResource cluster) {
    return Clusters.of(withoutRetries).inNamespace(name()).resource(cluster);
  }

  /** Returns the three-node sample with a new name and text replacements. */
  GenericKubernetesResource sample(String name, String... replacements) {
    try {
      String text = Files.readString(Path.of("samples/memory-3.yaml"));
      for (int i = 0; i < replacements.length; i += 2) {
        assertThat(text).contains(replacements[i]);
        text = text.replace(replacements[i], replacements[i + 1]);
      }
      GenericKubernetesResource cluster =
          client.getKubernetesSerialization().unmarshal(text, GenericKubernetesResource.class);
      cluster.getMetadata().setNamespace(name());
      cluster.getMetadata().setName(name);
      return cluster;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  void dryRun(GenericKubernetesResource cluster) {
    clusters().inNamespace(name()).resource(cluster).dryRun(true).create();
  }

  /** Waits until the API server calls the webhook successfully. */
  void awaitServing() {
    eventually()
        .untilAsserted(
            () ->
                assertThat(errorOf(() -> dryRun(sample("wrong", "size: 3", "size: 1"))))
                    .contains("denied the request"));
  }

  ConditionFactory eventually() {
    return await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500));
  }

  /** Returns the API server's error message, or an empty string if the request succeeds. */
  static String errorOf(Runnable request) {
    try {
      request.run();
      return "";
    } catch (KubernetesClientException rejected) {
      return String.valueOf(rejected.getMessage());
    }
  }

  /** Returns the data of the certificate Secret, or an empty map if it does not exist. */
  Map<String, String> keys() {
    Secret secret = client.secrets().inNamespace(name()).withName(name() + "-webhook-keys").get();
    Map<String, String> texts = new TreeMap<>();
    if (secret != null) {
      secret
          .getData()
          .forEach(
              (key, text) ->
                  texts.put(
                      key, new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8)));
    }
    return texts;
  }

  /** Returns the number of CA certificates in each webhook's caBundle. */
  List<Integer> caBundleSizes() {
    List<String> bundles = new ArrayList<>();
    mutating().getWebhooks().forEach(one -> bundles.add(one.getClientConfig().getCaBundle()));
    validating().getWebhooks().forEach(one -> bundles.add(one.getClientConfig().getCaBundle()));
    return bundles.stream().map(WebhookFixture::certificates).toList();
  }

  private static int certificates(String bundle) {
    String text =
        bundle == null
            ? ""
            : new String(Base64.getDecoder().decode(bundle), StandardCharsets.UTF_8);
    return text.split("BEGIN CERTIFICATE", -1).length - 1;
  }

  MutatingWebhookConfiguration mutating() {
    return client
        .admissionRegistration()
        .v1()
        .mutatingWebhookConfigurations()
        .withName(name() + "-mutating")
        .get();
  }

  ValidatingWebhookConfiguration validating() {
    return client
        .admissionRegistration()
        .v1()
        .validatingWebhookConfigurations()
        .withName(name() + "-validating")
        .get();
  }

  static int freePort() {
    return FreePort.next();
  }

  private static ByteArrayInputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    var api = client.admissionRegistration().v1();
    api.mutatingWebhookConfigurations().withName(name() + "-mutating").delete();
    api.validatingWebhookConfigurations().withName(name() + "-validating").delete();
    stopOperator();
    client.rbac().clusterRoleBindings().withName(name() + "-manager").delete();
    client.rbac().clusterRoles().withName(name() + "-manager").delete();
    for (GenericKubernetesResource left : clusters().inNamespace(name()).list().getItems()) {
      left.getMetadata().setFinalizers(List.of());
      clusters().inNamespace(name()).resource(left).patch();
      clusters().inNamespace(name()).resource(left).delete();
    }
    namespace.close();
    withoutRetries.close();
    client.close();
  }
}
