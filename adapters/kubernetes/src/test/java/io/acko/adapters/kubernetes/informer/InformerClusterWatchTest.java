package io.acko.adapters.kubernetes.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The informers are never started, so their caches are empty. */
class InformerClusterWatchTest {
  private final KubernetesClient client =
      new KubernetesClientBuilder().withConfig(Config.empty()).build();
  private final ConversionCache conversions = new ConversionCache();
  private final InformerClusterWatch watch =
      new InformerClusterWatch(client, Set.of(), conversions, Instant::now);
  private final Service service =
      new ServiceBuilder()
          .withNewMetadata()
          .withName("a")
          .withUid("u")
          .withResourceVersion("5")
          .endMetadata()
          .build();

  @AfterEach
  void end() {
    watch.close();
    client.close();
  }

  @Test
  void deletedClusterIsNotSelected() {
    assertThat(watch.contains(new ClusterKey("default", "gone"))).isFalse();
  }

  @Test
  void sweepEvictsDeletedObjects() {
    conversions.forget("u");
    ObservedObject late = conversions.read(ObjectKind.SERVICE, service);

    watch.sweep();

    assertThat(conversions.read(ObjectKind.SERVICE, service)).isNotSameAs(late);
  }

  @Test
  void keepsConversionOfExistingObject() {
    ObservedObject first = conversions.read(ObjectKind.SERVICE, service);

    conversions.keepOnly(Set.of("u"));

    assertThat(conversions.read(ObjectKind.SERVICE, service)).isSameAs(first);
  }
}
