package io.acko.adapters.kubernetes.informer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.testkit.cluster.CrdStatus;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.domain.failure.ReadResult;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

@WithControlPlane(exclusive = true)
class InformerTemplateRepositoryTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final ControlPlane controlPlane;

  InformerTemplateRepositoryTest(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
  }

  @Test
  void tracksTemplateCreationAndDeletion() {
    try (KubernetesClient client = controlPlane.newClient()) {
      CrdStatus.awaitServed(
          client, client.resource(CustomResourceDefinitions.TEMPLATES.parsed()).serverSideApply());
      InformerTemplateRepository catalog = new InformerTemplateRepository(client);
      assertThat(catalog.template("small")).isInstanceOf(ReadResult.Unknown.class);
      List<String> changed = new CopyOnWriteArrayList<>();
      catalog.start(changed::add);
      await().atMost(TIMEOUT).until(catalog::synced);
      assertThat(catalog.template("small")).isEqualTo(new ReadResult.NotFound<>());

      GenericKubernetesResource template =
          client
              .getKubernetesSerialization()
              .unmarshal(
                  """
                  apiVersion: acko.io/v1alpha1
                  kind: AerospikeClusterTemplate
                  metadata:
                    name: small
                  spec:
                    size: 3
                  """,
                  GenericKubernetesResource.class);
      client.resource(template).create();
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(
                          catalog
                              .template("small")
                              .found()
                              .flatMap(found -> found.text("spec", "size")))
                      .contains("3"));
      // The informer calls its handlers after it has updated the cache.
      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(changed).containsOnly("small"));
      int reported = changed.size();
      client.resource(template).delete();
      await().atMost(TIMEOUT).until(() -> catalog.template("small") instanceof ReadResult.NotFound);
      await("a report of the deletion").atMost(TIMEOUT).until(() -> changed.size() > reported);
      catalog.stop();
    }
  }
}
