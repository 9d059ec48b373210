package io.acko.adapters.kubernetes.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.LiveVersionReaderContract;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.StatefulSets;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.LiveVersionReader.Failed;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@WithControlPlane
class KubernetesLiveVersionReaderTest extends LiveVersionReaderContract {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @AutoClose private final ApiContractEnvironment environment;

  KubernetesLiveVersionReaderTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
  }

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected LiveVersionReader latest() {
    return latest(environment.client());
  }

  @Test
  void matchesObservedVersions() {
    ClusterResource cluster = environment.createCluster();
    var set = environment.create(cluster.key(), StatefulSets.of(cluster));
    environment.createPod(cluster.key(), cluster.names().pod(0, 0), set.ref(), set.uid());
    ListingClusterObserver observer =
        new ListingClusterObserver(
            new UncachedReader(api(environment.client()), new KubernetesFailureMapper()));

    ObservedResourceVersions latest =
        ((LiveVersionReader.Read) latest().read(cluster.key(), ObservedResourceVersions.NONE))
            .versions();

    assertThat(observer.observe(cluster.key()).found().orElseThrow())
        .satisfies(view -> assertThat(ObservedResourceVersions.of(view)).isEqualTo(latest));
  }

  /** Namespace-wide lists took gigabytes with 200 clusters after an operator upgrade. */
  @Test
  void doesNotListOtherClusters() {
    ClusterResource cluster = environment.createCluster();
    var set = environment.create(cluster.key(), StatefulSets.of(cluster));
    environment.createPod(cluster.key(), cluster.names().pod(0, 0), set.ref(), set.uid());
    List<String> queries = new CopyOnWriteArrayList<>();
    Interceptor noting =
        new Interceptor() {
          @Override
          public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            Optional.ofNullable(request.uri().getQuery()).ifPresent(queries::add);
          }
        };

    try (KubernetesClient noted =
        new KubernetesClientBuilder()
            .withConfig(environment.client().getConfiguration())
            .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("noting", noting))
            .build()) {
      assertThat(latest(noted).read(cluster.key(), ObservedResourceVersions.NONE))
          .isInstanceOf(LiveVersionReader.Read.class);
    }

    assertThat(queries)
        .hasSize(3)
        .allMatch(query -> query.endsWith(ObjectNames.INSTANCE_LABEL + "=" + cluster.key().name()));
  }

  @Test
  void readsRelabeledStatefulSet() {
    ClusterResource cluster = environment.createCluster();
    var set = environment.create(cluster.key(), StatefulSets.of(cluster));
    environment.createPod(cluster.key(), cluster.names().pod(0, 0), set.ref(), set.uid());
    JsonObject labels = JsonObject.ofTexts(Map.of(ObjectNames.INSTANCE_LABEL, "other"));
    JsonObject patch = JsonObject.EMPTY.with("metadata", JsonObject.EMPTY.with("labels", labels));

    assertThat(
            api(environment.client())
                .patch(
                    ApiPath.of(cluster.key(), set.ref()),
                    RestClient.ContentType.MERGE_PATCH,
                    patch))
        .isInstanceOf(ApiResponse.Accepted.class);

    ObservedResourceVersions seen =
        new ObservedResourceVersions(new TreeMap<>(Map.of(set.ref(), set.version())));
    assertThat(((LiveVersionReader.Read) latest().read(cluster.key(), seen)).versions().all())
        .containsKey(set.ref())
        .hasSize(3);
  }

  @Test
  void unreachableApiServerIsTransientFailure() {
    try (KubernetesClient none =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(environment.client().getConfiguration())
                    .withMasterUrl("https://127.0.0.1:1")
                    .withRequestRetryBackoffLimit(0)
                    .build())
            .build()) {
      assertThat(
              latest(none)
                  .read(
                      new ClusterKey(environment.namespace(), "demo"),
                      ObservedResourceVersions.NONE))
          .isInstanceOfSatisfying(
              Failed.class,
              unread -> assertThat(unread.why().kind()).isEqualTo(FailureKind.TRANSIENT));
    }
  }

  private static LiveVersionReader latest(KubernetesClient client) {
    return new KubernetesLiveVersionReader(api(client), new KubernetesFailureMapper());
  }

  private static RestClient api(KubernetesClient client) {
    return new RestClient(client, TIMEOUT);
  }
}
