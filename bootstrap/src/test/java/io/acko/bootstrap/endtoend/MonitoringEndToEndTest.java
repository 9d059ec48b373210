package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.cluster.CrdStatus;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests monitoring before and after the Prometheus Operator CRDs are installed. */
@WithControlPlane(exclusive = true)
class MonitoringEndToEndTest {
  private static final String NAME = "watched-3";
  private static final String GROUP = "monitoring.coreos.com";
  private static final List<String> KINDS = List.of("ServiceMonitor", "PrometheusRule");

  private static String sample() {
    try {
      return Files.readString(Path.of("samples/monitoring.yaml"));
    } catch (IOException unreadable) {
      throw new AssertionError(unreadable);
    }
  }

  private static String unwatched() {
    String text = sample();
    int begin = text.indexOf("  monitoring:\n");
    return text.substring(0, begin) + text.substring(text.indexOf("  aerospikeConfig:\n"));
  }

  private static void awaitSettled(OperatorFixture rig) {
    rig.awaitStatus(
        NAME,
        "the desired state",
        _ ->
            rig.status(NAME, "observedGeneration")
                    .equals(String.valueOf(rig.cluster(NAME).getMetadata().getGeneration()))
                && rig.status(NAME, "phase").equals("Completed"));
  }

  @Test
  void createsObjectsOnceCrdsExistAndDeletesThemWhenDisabled(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.applyText(sample());
      awaitSettled(rig);

      assertThat(rig.condition(NAME, "Degraded")).isEqualTo("True/CRDNotInstalled");
      assertThat(rig.condition(NAME, "Ready")).startsWith("True");
      assertThat(rig.status(NAME, "failedReconcileCount")).isIn("", "0");
      assertThat(service(rig)).isTrue();
      assertThat(exporters(rig)).hasSize(3);
      IdleAssertions.assertNoWrites(rig);

      install(rig);
      try {
        rig.clock.forward(Duration.ofMinutes(2));
        rig.awaitStatus(
            NAME,
            "objects for Prometheus",
            _ ->
                rig.condition(NAME, "Degraded").isEmpty()
                    && object(rig, "ServiceMonitor", NAME + "-monitor") != null
                    && object(rig, "PrometheusRule", NAME + "-alerts") != null);
        assertThat(object(rig, "ServiceMonitor", NAME + "-monitor").getMetadata().getLabels())
            .containsEntry("team", "db");
        assertThat(object(rig, "PrometheusRule", NAME + "-alerts")).isNotNull();
        IdleAssertions.assertNoWrites(rig);

        rig.applyText(unwatched());
        awaitSettled(rig);
        assertThat(object(rig, "ServiceMonitor", NAME + "-monitor")).isNull();
        assertThat(object(rig, "PrometheusRule", NAME + "-alerts")).isNull();
        assertThat(service(rig)).isFalse();
        assertThat(exporters(rig)).isEmpty();
        IdleAssertions.assertNoWrites(rig);
      } finally {
        definitions().forEach(one -> rig.client.resource(one).delete());
      }
    }
  }

  private static boolean service(OperatorFixture rig) {
    return rig.client.services().inNamespace(rig.namespace.name()).withName(NAME + "-metrics").get()
        != null;
  }

  private static List<Container> exporters(OperatorFixture rig) {
    return rig.client.pods().inNamespace(rig.namespace.name()).list().getItems().stream()
        .flatMap(pod -> pod.getSpec().getContainers().stream())
        .filter(container -> container.getName().equals("aerospike-prometheus-exporter"))
        .toList();
  }

  private static GenericKubernetesResource object(OperatorFixture rig, String kind, String name) {
    return rig.client
        .genericKubernetesResources(GROUP + "/v1", kind)
        .inNamespace(rig.namespace.name())
        .withName(name)
        .get();
  }

  private static void install(OperatorFixture rig) {
    definitions().forEach(one -> rig.client.resource(one).serverSideApply());
    definitions().forEach(one -> CrdStatus.awaitServed(rig.client, one));
  }

  private static List<CustomResourceDefinition> definitions() {
    return KINDS.stream().map(MonitoringEndToEndTest::definition).toList();
  }

  /** Returns a CRD that accepts any content. */
  static CustomResourceDefinition definition(String kind) {
    String singular = kind.toLowerCase(Locale.ROOT);
    return new CustomResourceDefinitionBuilder()
        .withNewMetadata()
        .withName(singular + "s." + GROUP)
        .endMetadata()
        .withNewSpec()
        .withGroup(GROUP)
        .withScope("Namespaced")
        .withNewNames()
        .withKind(kind)
        .withPlural(singular + "s")
        .withSingular(singular)
        .endNames()
        .addNewVersion()
        .withName("v1")
        .withServed(true)
        .withStorage(true)
        .withNewSchema()
        .withNewOpenAPIV3Schema()
        .withType("object")
        .withXKubernetesPreserveUnknownFields(true)
        .endOpenAPIV3Schema()
        .endSchema()
        .endVersion()
        .endSpec()
        .build();
  }
}
