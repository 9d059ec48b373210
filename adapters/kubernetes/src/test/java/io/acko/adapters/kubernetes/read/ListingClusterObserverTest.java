package io.acko.adapters.kubernetes.read;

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
import io.acko.adapters.kubernetes.informer.ConversionCache;
import io.acko.adapters.kubernetes.informer.InformerClusterObserver;
import io.acko.adapters.kubernetes.informer.InformerClusterWatch;
import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@WithControlPlane
class ListingClusterObserverTest extends ClusterObserverContract {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final ControlPlane controlPlane;
  @AutoClose private final ApiContractEnvironment environment;

  ListingClusterObserverTest(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
    environment = new ApiContractEnvironment(controlPlane);
    environment.install(CustomResourceDefinitions.BACKUPS, CustomResourceDefinitions.RESTORES);
  }

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ClusterObserver observer() {
    return observer(environment.client());
  }

  @Test
  void matchesInformerObserver() {
    ClusterResource cluster = environment.createCluster();
    var set = environment.create(cluster.key(), StatefulSets.of(cluster));
    environment.createPod(cluster.key(), cluster.names().pod(0, 0), set.ref(), set.uid());
    try (KubernetesClient client =
        KubernetesClients.of(Optional.of(controlPlane.kubeconfig()), Optional.empty())
            .create("test", TIMEOUT, new RequestMetrics())) {
      ConversionCache conversions = new ConversionCache();
      InformerClusterWatch watch =
          new InformerClusterWatch(
              client, Set.of(environment.namespace()), conversions, Instant::now);
      watch.start(_ -> {});
      ClusterObserver cached =
          new InformerClusterObserver(
              watch,
              conversions,
              new UncachedReader(new RestClient(client, TIMEOUT), new KubernetesFailureMapper()));

      await()
          .atMost(Duration.ofSeconds(30))
          .ignoreException(java.util.NoSuchElementException.class)
          .untilAsserted(
              () ->
                  assertThat(withoutVersions(observer().observe(cluster.key())))
                      .isEqualTo(withoutVersions(cached.observe(cluster.key()))));
      watch.close();
    }
  }

  @Test
  void neverWrites() {
    ClusterResource cluster = environment.createCluster();
    var log = controlPlane.auditLog();
    var mark = log.mark();

    observer().observe(cluster.key());

    assertThat(log.entriesAfter(mark))
        .filteredOn(entry -> entry.namespace().equals(environment.namespace()))
        // The controller manager writes to the new namespace as the same user.
        .filteredOn(entry -> entry.userAgent().startsWith("fabric8-kubernetes-client"))
        .isNotEmpty()
        .noneMatch(AuditEntry::isWrite);
  }

  @Test
  void reportsForbiddenImmediately() {
    Path none = controlPlane.kubeconfigFor("unprivileged", "unprivileged-users");
    try (KubernetesClient client = controlPlane.newClient(none)) {
      assertThat(observer(client).observe(new ClusterKey(environment.namespace(), "any")))
          .isInstanceOfSatisfying(
              ReadResult.Unknown.class,
              unknown ->
                  assertThat(unknown.reason())
                      .contains("cannot list", "forbidden", "unprivileged"));
    }
  }

  private static ObservedCluster withoutVersions(ReadResult<ObservedCluster> observed) {
    ObservedCluster view = observed.found().orElseThrow();
    return ObservedCluster.of(view.resource(), view.objects(), view.pods(), java.util.Map.of())
        .withNodes(view.aerospike().nodes());
  }

  private static ClusterObserver observer(KubernetesClient client) {
    RestClient api = new RestClient(client, TIMEOUT);
    return new ListingClusterObserver(new UncachedReader(api, new KubernetesFailureMapper()));
  }
}
