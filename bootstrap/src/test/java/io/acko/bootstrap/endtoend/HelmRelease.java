package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.manifest.DeployedSettings;
import io.acko.bootstrap.manifest.RenderedChart;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Emulates {@code helm install} in the test namespace. No containers run, so the operator runs in
 * this process with the Deployment's ServiceAccount and environment. The API server reaches the
 * webhook by URL.
 */
final class HelmRelease implements AutoCloseable {
  private static final String RELEASE = "acko";

  private final OperatorFixture rig;
  private final Path folder;
  private final int port = WebhookFixture.freePort();
  private final String url = "https://127.0.0.1:" + port;
  private List<HasMetadata> objects = List.of();

  HelmRelease(OperatorFixture rig, Path folder) {
    this.rig = rig;
    this.folder = folder;
  }

  /**
   * Installs the chart and returns once the webhook rejects an invalid cluster.
   *
   * @param overrides chart values, as YAML
   */
  void install(String overrides) {
    String text =
        RenderedChart.text(RELEASE, rig.namespace.name(), overrides)
            .replaceAll("service:\n(?:.*\n){3} +path: (\\S+)", "url: " + url + "$1");
    objects =
        rig.client.load(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))).items();
    objects.forEach(
        one -> rig.client.resource(one).fieldValidation(Validation.STRICT).serverSideApply());
    servicesLeadToThePods();
    start();
    await("a denial by the webhook")
        .atMost(OperatorFixture.TIMEOUT)
        .untilAsserted(() -> assertThat(submitInvalidCluster()).contains("denied the request"));
  }

  /** Deletes all objects except those with Helm's keep policy. */
  void uninstall() {
    rig.stopOperator();
    objects.stream()
        .filter(
            one ->
                !"keep".equals(one.getMetadata().getAnnotations().get("helm.sh/resource-policy")))
        .forEach(one -> rig.client.resource(one).delete());
    await("removal of the webhooks")
        .atMost(OperatorFixture.TIMEOUT)
        .untilAsserted(() -> assertThat(submitInvalidCluster()).isEmpty());
  }

  /** Returns the name prefix of the objects, which is also the ServiceAccount's name. */
  String name() {
    return DeployedSettings.deployment(objects)
        .getSpec()
        .getTemplate()
        .getSpec()
        .getServiceAccountName();
  }

  private void servicesLeadToThePods() {
    Map<String, String> labels =
        DeployedSettings.deployment(objects).getSpec().getTemplate().getMetadata().getLabels();
    assertThat(objects)
        .filteredOn(Service.class::isInstance)
        .hasSize(2)
        .allSatisfy(
            one ->
                assertThat(labels).containsAllEntriesOf(((Service) one).getSpec().getSelector()));
  }

  private void start() {
    Path account = rig.controlPlane.kubeconfigForAccount(rig.namespace.name(), name());
    try (KubernetesClient own = rig.controlPlane.newClient(account)) {
      await("the RBAC permissions")
          .atMost(OperatorFixture.TIMEOUT)
          .ignoreExceptions()
          .until(() -> own.pods().inAnyNamespace().list() != null);
    }
    Map<Setting, String> settings =
        DeployedSettings.of(
            objects,
            Map.of(
                Setting.KUBECONFIG,
                account.toString(),
                Setting.TELEMETRY_PORT,
                "0",
                Setting.WEBHOOK_PORT,
                String.valueOf(port),
                Setting.WEBHOOK_URL,
                url));
    settings.computeIfPresent(
        Setting.WEBHOOK_CERTIFICATES,
        (_, path) ->
            MountedSecret.at(path, DeployedSettings.deployment(objects), rig.client, folder)
                .toString());
    rig.startOperator(settings);
  }

  /** Submits a one-node cluster with replication factor 2 and returns the error. */
  private String submitInvalidCluster() throws IOException {
    String text =
        Files.readString(Path.of("samples/memory-3.yaml"))
            .replace("size: 3", "size: 1")
            .replace("memory-3", "mistake");
    return WebhookFixture.errorOf(
        () -> rig.client.resource(text).inNamespace(rig.namespace.name()).dryRun().create());
  }

  /** Removes the release. The fixture's operator finalizes the remaining clusters. */
  @Override
  public void close() {
    rig.stopOperator();
    objects.stream()
        .filter(one -> !one.getKind().equals("CustomResourceDefinition"))
        .forEach(one -> rig.client.resource(one).delete());
    rig.startOperator();
  }
}
