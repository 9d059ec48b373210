package io.acko.adapters.kubernetes.informer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.RequestMetrics;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ObjectKind;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the detection of a silently dead watch against a real API server. */
@WithControlPlane(exclusive = true)
class SilentWatchTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ControlPlane controlPlane;
  private ApiContractEnvironment environment;
  private KubernetesClient client;
  private NamespaceInformers caches;
  private Instant now = Instant.now();

  SilentWatchTest(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
  }

  @BeforeEach
  void begin() {
    environment = new ApiContractEnvironment(controlPlane);
  }

  private void startCaches(Duration requestTimeout) {
    client =
        KubernetesClients.of(Optional.of(controlPlane.kubeconfig()), Optional.empty())
            .create("test", requestTimeout, new RequestMetrics());
    startCaches();
  }

  private void startCaches() {
    caches =
        new NamespaceInformers(
            new InformerFactory(client, Optional.of(environment.namespace())), now);
    ConversionCache conversions = new ConversionCache();
    caches.start(new EnqueueOwnerHandler(caches, conversions, _ -> {}));
    await().atMost(TIMEOUT.multipliedBy(2)).until(() -> caches.unsynced().isEmpty());
  }

  @AfterEach
  void end() {
    controlPlane.restore();
    caches.stop();
    client.close();
    environment.close();
  }

  @Test
  void listVerifiesIdleWatch() {
    startCaches(TIMEOUT);
    ClusterResource cluster = environment.createCluster();
    await().atMost(TIMEOUT).until(() -> caches.cluster(cluster.key()).isPresent());
    caches.check(now);

    now = now.plus(CacheStalenessDetector.MAX_IDLE);
    caches.check(now);

    assertThat(caches.ages(now).keySet())
        .isEqualTo(
            Stream.concat(
                    ObjectKind.watched().stream(),
                    Stream.of(BackupKind.values()).map(ObjectKind::of))
                .filter(kind -> !caches.unserved().contains(kind))
                .collect(Collectors.toSet()));
    assertThat(caches.ages(now).values()).containsOnly(Duration.ZERO);
    assertThat(caches.staleObject()).isEmpty();
  }

  @Test
  void deadWatchReportsMissedObject() {
    startCaches(TIMEOUT);
    caches.check(now);
    caches.stop();
    ClusterResource missed = environment.createCluster();

    now = now.plus(CacheStalenessDetector.MAX_IDLE);
    caches.check(now);
    assertThat(caches.staleObject()).as("it may be on its way").isEmpty();
    now = now.plus(CacheStalenessDetector.LIST_INTERVAL);
    caches.check(now);

    assertThat(caches.staleObject())
        .hasValueSatisfying(
            what -> assertThat(what).contains("AerospikeCluster", missed.key().name()));
    assertThat(caches.ages(now).get(ObjectKind.AEROSPIKE_CLUSTER))
        .isEqualTo(CacheStalenessDetector.MAX_IDLE.plus(CacheStalenessDetector.LIST_INTERVAL));
    assertThat(caches.ages(now).get(ObjectKind.POD))
        .as("nothing was missed")
        .isLessThan(CacheStalenessDetector.MAX_IDLE);
  }

  @Test
  void watchOverPlainHttpCountsAsConnectedWhileTheServerAnswers() {
    client = controlPlane.newClient();
    client.getConfiguration().setOnlyHttpWatches(true);
    client.getConfiguration().setRequestRetryBackoffLimit(0);
    startCaches();

    caches.check(now);
    assertThat(caches.unwatched()).isEmpty();

    controlPlane.stopApiServer();
    caches.check(now);
    assertThat(caches.unwatched()).isPresent();
  }

  /** Restarting the operator would not help. */
  @Test
  void unreachableApiServerDoesNotMarkCacheStale() {
    // The list of every kind waits for this timeout. The initial lists are retried.
    startCaches(Duration.ofSeconds(1));
    caches.check(now);
    controlPlane.pauseApiServer();

    now = now.plus(CacheStalenessDetector.MAX_IDLE);
    caches.check(now);

    assertThat(caches.ages(now).get(ObjectKind.POD)).isEqualTo(CacheStalenessDetector.MAX_IDLE);
    assertThat(caches.staleObject()).isEmpty();
  }
}
