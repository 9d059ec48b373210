package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.manifest.DeployedSettings;
import io.acko.bootstrap.manifest.RenderedChart;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the API server accepts the chart's objects and that they suffice to run a cluster.
 */
@WithControlPlane(exclusive = true)
class ChartEndToEndTest {
  private static final int FORBIDDEN = 403;
  private static final Path BASE = Path.of("deploy");
  private static final String FOR_ONE_NAMESPACE =
      """
      fullnameOverride: %1$s
      namespaces: [%1$s]
      webhook: {enabled: false}
      networkPolicy: {enabled: true}
      settings: {log-level: warn}
      """;

  @Test
  void clusterBecomesReadyWithNamespacedRbac(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.stopOperator();
      String name = rig.namespace.name();
      List<HasMetadata> objects =
          objects(rig.client, RenderedChart.text("acko", name, FOR_ONE_NAMESPACE.formatted(name)));
      try {
        objects.forEach(
            one -> rig.client.resource(one).fieldValidation(Validation.STRICT).serverSideApply());
        AuditLog.Mark begin = rig.controlPlane.auditLog().mark();
        rig.startOperator(
            DeployedSettings.of(
                objects,
                Map.of(
                    Setting.KUBECONFIG,
                    rig.controlPlane.kubeconfigForAccount(name, name).toString(),
                    Setting.TELEMETRY_PORT,
                    "0")));
        rig.applyText(ClusterUnderLoad.yaml());
        ClusterUnderLoad.awaitConverged(rig);

        List<AuditEntry> asked =
            rig.controlPlane.auditLog().entriesAfter(begin).stream()
                .filter(one -> one.user().equals("system:serviceaccount:" + name + ":" + name))
                .toList();
        assertThat(asked).filteredOn(AuditEntry::isWrite).hasSizeGreaterThan(5);
        assertThat(asked).filteredOn(one -> one.responseCode() == FORBIDDEN).isEmpty();
        assertPodAdmitted(rig, name, objects);
      } finally {
        rig.stopOperator();
        rig.startOperator(); // it takes the cluster away at the end
        objects.stream()
            .filter(one -> one.getKind().startsWith("ClusterRole"))
            .forEach(one -> rig.client.resource(one).delete());
      }
    }
  }

  /**
   * A field that the API server drops or changes is drift in Argo CD. Uses a dry run, because a
   * webhook without a backend would break other tests.
   */
  @ParameterizedTest
  @ValueSource(strings = {"", "{hostNetwork: true, namespaces: [default], crds: {install: false}}"})
  void apiServerKeepsEveryRenderedField(String values, ControlPlane controlPlane) {
    try (KubernetesClient client = controlPlane.newClient();
        ScratchNamespace namespace = ScratchNamespace.create(client, "chart")) {
      String rendered = RenderedChart.text("acko", namespace.name(), values);
      List<HasMetadata> objects = objects(client, rendered);
      assertThat(objects)
          .extracting(HasMetadata::getKind)
          .contains("Deployment", "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration");

      var yaml = client.getKubernetesSerialization();
      for (String document : rendered.substring("---\n".length()).split("(?m)^---$")) {
        HasMetadata stored = tried(client, yaml.unmarshal(document));
        assertKept(
            stored.getKind() + " " + stored.getMetadata().getName(),
            yaml.unmarshal(document, TreeMap.class),
            yaml.convertValue(stored, TreeMap.class));
      }

      ValidatingWebhookConfiguration spoiled =
          objects.stream()
              .filter(ValidatingWebhookConfiguration.class::isInstance)
              .map(ValidatingWebhookConfiguration.class::cast)
              .findFirst()
              .orElseThrow();
      spoiled.getWebhooks().getFirst().getMatchConditions().getFirst().setExpression("!has(");
      assertThatCode(() -> tried(client, spoiled)).hasMessageContaining("matchConditions");
    }
  }

  @Test
  void kustomizeBaseRendersItsManifests(ControlPlane controlPlane)
      throws IOException, InterruptedException {
    Assumptions.assumeTrue(controlPlane.kubectl().isPresent());
    Process kustomize =
        new ProcessBuilder(
                controlPlane.kubectl().orElseThrow().toString(), "kustomize", BASE.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String made = new String(kustomize.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(kustomize.waitFor()).isZero();

    try (KubernetesClient client = controlPlane.newClient()) {
      List<HasMetadata> written = new ArrayList<>();
      for (String file : List.of("namespace.yaml", "acko.yaml")) {
        written.addAll(objects(client, Files.readString(BASE.resolve(file))));
      }
      assertThat(written).hasSizeGreaterThan(10);
      assertThat(objects(client, made)).containsExactlyInAnyOrderElementsOf(written);
    }
  }

  private static void assertKept(String path, Object applied, Object stored) {
    if (applied instanceof Map<?, ?> fields && stored instanceof Map<?, ?> kept) {
      fields.forEach((name, value) -> assertKept(path + "." + name, value, kept.get(name)));
    } else if (applied instanceof List<?> items && stored instanceof List<?> kept) {
      assertThat(kept).as(path).hasSameSizeAs(items);
      for (int i = 0; i < items.size(); i++) {
        assertKept(path + "[" + i + "]", items.get(i), kept.get(i));
      }
    } else if (applied instanceof Number number && stored instanceof Number kept) {
      assertThat(kept.doubleValue()).as(path).isEqualTo(number.doubleValue());
    } else {
      assertThat(stored).as(path).isEqualTo(applied);
    }
  }

  private static HasMetadata tried(KubernetesClient client, HasMetadata one) {
    return client
        .resource(one)
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager("a-test")
                .withForce(true)
                .withFieldValidation("Strict")
                .withDryRun(List.of("All"))
                .build());
  }

  /** Asserts that the operator pod meets the restricted Pod Security Standard. */
  private static void assertPodAdmitted(
      OperatorFixture rig, String namespace, List<HasMetadata> objects) {
    rig.client
        .namespaces()
        .withName(namespace)
        .edit(
            one -> {
              one.getMetadata().getLabels().put("pod-security.kubernetes.io/enforce", "restricted");
              return one;
            });
    PodTemplateSpec template = DeployedSettings.deployment(objects).getSpec().getTemplate();
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName("acko-by-hand")
            .withNamespace(namespace)
            .endMetadata()
            .withSpec(template.getSpec())
            .build();
    Pod unrestricted = new PodBuilder(pod).build();
    unrestricted.getSpec().getContainers().getFirst().setSecurityContext(null);

    // The admission plugin reads the label from a cache, so only a denial shows that it applies.
    await("the denial of an unrestricted pod")
        .atMost(OperatorFixture.TIMEOUT)
        .untilAsserted(
            () ->
                assertThatCode(() -> rig.client.resource(unrestricted).dryRun().create())
                    .hasMessageContaining("PodSecurity"));
    assertThatCode(() -> rig.client.resource(pod).dryRun().create()).doesNotThrowAnyException();
  }

  private static List<HasMetadata> objects(KubernetesClient client, String text) {
    return client.load(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))).items();
  }
}
