package io.acko.adapters.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.RequestMetrics;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.adapters.kubernetes.informer.ConversionCache;
import io.acko.adapters.kubernetes.informer.InformerClusterObserver;
import io.acko.adapters.kubernetes.informer.InformerClusterWatch;
import io.acko.adapters.kubernetes.webhook.WebhookInstaller;
import io.acko.adapters.kubernetes.write.KubernetesEventRecorder;
import io.acko.adapters.kubernetes.write.KubernetesForceRetryRequester;
import io.acko.adapters.kubernetes.write.KubernetesResourceWriter;
import io.acko.adapters.kubernetes.write.KubernetesStatusWriter;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithControlPlane(exclusive = true)
class UnreachableServerTest {
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ControlPlane controlPlane;
  private final KubernetesFailureMapper mapper = new KubernetesFailureMapper();
  private final BlockingQueue<ClusterKey> dirty = new LinkedBlockingQueue<>();
  private ApiContractEnvironment environment;
  private KubernetesClient client;
  private RestClient api;
  private InformerClusterWatch watch;
  private ClusterObserver observer;

  UnreachableServerTest(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
  }

  @BeforeEach
  void begin() {
    environment = new ApiContractEnvironment(controlPlane);
    client =
        KubernetesClients.of(Optional.of(controlPlane.kubeconfig()), Optional.empty())
            .create("test", TIMEOUT, new RequestMetrics());
    api = new RestClient(client, TIMEOUT);
    ConversionCache conversions = new ConversionCache();
    watch = new InformerClusterWatch(client, Set.of(), conversions, Instant::now);
    observer =
        new InformerClusterObserver(
            watch, conversions, new UncachedReader(api, new KubernetesFailureMapper()));
  }

  @AfterEach
  void end() {
    controlPlane.restore();
    watch.close();
    client.close();
    environment.close();
  }

  @Test
  void unresponsiveServerTimesOutOnce() {
    ClusterResource owner = environment.createCluster();
    controlPlane.pauseApiServer();

    long start = System.nanoTime();
    Failure failure = failure(write(owner));

    assertThat(failure.reason()).isEqualTo(FailureReason.TIMEOUT);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(TIMEOUT.multipliedBy(3));
  }

  @Test
  void closedPortIsUnreachable() {
    ClusterResource owner = environment.createCluster();
    controlPlane.stopApiServer();

    Failure failure = failure(write(owner));

    assertThat(failure.reason()).isEqualTo(FailureReason.UNREACHABLE);
    assertThat(failure.kind()).isEqualTo(FailureKind.TRANSIENT);
    assertThat(
            failure(
                new KubernetesStatusWriter(api, mapper, "acko")
                    .update(owner, owner.version(), owner.status())))
        .isInstanceOf(Failure.NoResponse.class);
    assertThat(
            failure(
                new KubernetesForceRetryRequester(api, mapper)
                    .annotate(
                        owner.key(),
                        new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true"))))
        .isInstanceOf(Failure.NoResponse.class);
  }

  @Test
  void installReportsConnectionError() {
    controlPlane.stopApiServer();
    WebhookInstaller installer =
        new WebhookInstaller(
            client,
            api,
            KubernetesSettings.WebhookObjects.of(
                "default", KubernetesSettings.WebhookObjects.NAME));

    List<String> problems =
        installer.apply(
            """
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: one
              namespace: default
            """);

    assertThat(problems)
        .singleElement(STRING)
        .startsWith("ConfigMap one: ")
        .containsIgnoringCase("connect");
  }

  @Test
  void failedEventDoesNotThrow() {
    ClusterResource cluster = environment.createCluster();
    controlPlane.stopApiServer();

    new KubernetesEventRecorder(api, mapper, Instant::now, "operator-1")
        .record(
            cluster,
            new ClusterEvent(ClusterEvent.Severity.NORMAL, "Tested", "unheard", "unheard-1"));

    controlPlane.restore();
    assertThat(environment.events(cluster.key())).isEmpty();
  }

  @Test
  void informerRecoversFromOutageAtStartup() {
    ClusterResource cluster = environment.createCluster();
    controlPlane.stopApiServer();
    watch.start(dirty::add);
    assertThat(observer.observe(cluster.key())).isInstanceOf(ReadResult.Unknown.class);
    // Longer than the client's own startup timeout.
    await().pollDelay(Duration.ofSeconds(25)).atMost(MAX_WAIT).until(() -> true);

    controlPlane.startApiServer();

    await()
        .atMost(MAX_WAIT)
        .until(() -> observer.observe(cluster.key()) instanceof ReadResult.Found);
    // The handlers run after the cache has changed.
    await().atMost(MAX_WAIT).untilAsserted(() -> assertThat(dirty).contains(cluster.key()));
  }

  @Test
  @Tag("B140")
  void informerCatchesUpAfterDisconnect() {
    ClusterResource kept = environment.createCluster();
    ClusterResource removed = environment.createCluster();
    watch.start(dirty::add);
    await()
        .atMost(MAX_WAIT)
        .until(() -> observer.observe(removed.key()) instanceof ReadResult.Found);
    controlPlane.stopApiServer();
    controlPlane.startApiServer();

    environment.touch(kept.key());
    environment.deleteCluster(removed.key());

    await()
        .atMost(MAX_WAIT)
        .until(
            () ->
                observer.observe(kept.key()) instanceof ReadResult.Found(var view)
                    && view.resource().annotations().containsKey(ContractEnvironment.TOUCHED));
    await()
        .atMost(MAX_WAIT)
        .until(() -> observer.observe(removed.key()) instanceof ReadResult.NotFound);
    await().atMost(MAX_WAIT).until(watch::isWatching);
  }

  private StepOutcome write(ClusterResource owner) {
    return new KubernetesResourceWriter(api, mapper, "acko")
        .write(
            owner,
            new WriteStep.PatchMetadata(
                owner.names().self(),
                new MetadataPatch.AddFinalizer("acko.io/storage-finalizer"),
                new WritePrecondition(owner.uid(), owner.version())));
  }

  private static Failure failure(StepOutcome outcome) {
    assertThat(outcome).isInstanceOf(StepOutcome.Failed.class);
    return ((StepOutcome.Failed) outcome).failure();
  }
}
