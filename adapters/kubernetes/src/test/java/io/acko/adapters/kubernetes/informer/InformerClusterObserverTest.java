package io.acko.adapters.kubernetes.informer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.contracts.ClusterObserverContract;
import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.StatefulSets;
import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RequestMetrics;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithControlPlane(exclusive = true)
class InformerClusterObserverTest extends ClusterObserverContract {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ControlPlane controlPlane;
  private final BlockingQueue<ClusterKey> dirty = new LinkedBlockingQueue<>();
  private ApiContractEnvironment environment;
  private KubernetesClient client;
  private InformerClusterWatch watch;
  private ClusterObserver observer;

  InformerClusterObserverTest(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
  }

  @BeforeEach
  void begin() {
    environment = new ApiContractEnvironment(controlPlane);
    environment.install(CustomResourceDefinitions.BACKUPS, CustomResourceDefinitions.RESTORES);
    follow(Set.of(environment.namespace()));
    watch.start(dirty::add);
  }

  private void follow(Set<String> namespaces) {
    client =
        KubernetesClients.of(Optional.of(controlPlane.kubeconfig()), Optional.empty())
            .create("test", Duration.ofSeconds(10), new RequestMetrics());
    ConversionCache conversions = new ConversionCache();
    watch = new InformerClusterWatch(client, namespaces, conversions, Instant::now);
    observer =
        new InformerClusterObserver(
            watch,
            conversions,
            new UncachedReader(
                new RestClient(client, Duration.ofSeconds(10)), new KubernetesFailureMapper()));
  }

  @AfterEach
  void end() {
    watch.close();
    client.close();
    environment.close();
  }

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ClusterObserver observer() {
    return observer;
  }

  @Test
  void unknownBeforeInitialList() {
    KubernetesClient started = client;
    InformerClusterWatch running = watch;
    follow(Set.of());

    assertThat(observer.observe(new ClusterKey(environment.namespace(), "any")))
        .isInstanceOf(ReadResult.Unknown.class);
    assertThat(watch.synced()).isFalse();

    running.close();
    started.close();
  }

  @Test
  void unknownInUnwatchedNamespace() {
    await().atMost(TIMEOUT).until(watch::synced);

    assertThat(observer.observe(new ClusterKey("kube-system", "any")))
        .isEqualTo(new ReadResult.Unknown<>("the namespace kube-system is not watched"));
  }

  @Test
  @Tag("F151")
  void ownedObjectChangeEnqueuesCluster() {
    ClusterResource cluster = environment.createCluster();
    marks(cluster);
    var set = environment.create(cluster.key(), StatefulSets.of(cluster));
    marks(cluster);
    environment.touch(cluster.key(), set.ref());
    marks(cluster);
    environment.createPod(cluster.key(), cluster.names().pod(0, 0), set.ref(), set.uid());
    marks(cluster);
    environment.deleteCluster(cluster.key());
    marks(cluster);
  }

  @Test
  @Tag("B198")
  void ownerlessObjectWithTheLabelsEnqueuesCluster() {
    ClusterResource cluster = environment.createCluster();
    marks(cluster);
    var ownerless =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(cluster.names().configMap(0).name())
            .withNamespace(environment.namespace())
            .withLabels(cluster.names().labels())
            .endMetadata()
            .withData(Map.of("a", "b"))
            .build();

    environment.client().resource(ownerless).create();

    marks(cluster);
  }

  @Test
  void cachedObjectsCarryNoManagedFields() {
    ClusterResource cluster = environment.createCluster();
    var set = environment.create(cluster.key(), StatefulSets.of(cluster));

    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                observer.observe(cluster.key()) instanceof ReadResult.Found(var view)
                    && view.object(set.ref()).isPresent());

    ObservedCluster observed = observer.observe(cluster.key()).found().orElseThrow();
    assertThat(observed.object(set.ref()).orElseThrow().body().map("metadata").get("managedFields"))
        .isEmpty();
  }

  /** Waits until the cluster was enqueued and no further events arrive. */
  private void marks(ClusterResource cluster) {
    await().atMost(TIMEOUT).until(() -> dirty.contains(cluster.key()));
    await()
        .atMost(TIMEOUT)
        .until(
            () -> {
              dirty.clear();
              environment.letTimePass();
              environment.letTimePass();
              return dirty.isEmpty();
            });
  }
}
