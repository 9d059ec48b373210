package io.acko.adapters.kubernetes.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.contracts.BackupRepositoryContract;
import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.informer.ConversionCache;
import io.acko.adapters.kubernetes.informer.InformerClusterWatch;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.BackupRepository;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.BackupScheduleStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.JobAttempts;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@WithControlPlane
class KubernetesBackupRepositoryTest extends BackupRepositoryContract {
  private static final String DESTINATION = "destination: {pvc: {claimName: c}}";

  @AutoClose private final ApiContractEnvironment environment;
  private final InformerClusterWatch watch;
  private final Queue<BackupKey> changed = new ConcurrentLinkedQueue<>();
  private final Queue<ClusterKey> changedClusters = new ConcurrentLinkedQueue<>();

  KubernetesBackupRepositoryTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
    environment.install(
        CustomResourceDefinitions.BACKUPS,
        CustomResourceDefinitions.RESTORES,
        CustomResourceDefinitions.SCHEDULES);
    watch =
        new InformerClusterWatch(
            environment.client(), Set.of(namespace()), new ConversionCache(), Instant::now);
  }

  @BeforeEach
  void start() {
    watch.onBackupChange(resource -> changed.add(resource.metadata().key()));
    watch.start(changedClusters::add);
    eventually(watch::synced);
  }

  @AfterEach
  void stop() {
    watch.close();
  }

  @Override
  protected BackupRepository repository() {
    KubernetesFailureMapper mapper = new KubernetesFailureMapper();
    return new KubernetesBackupRepository(
        watch,
        environment.api(),
        mapper,
        new KubernetesEventRecorder(environment.api(), mapper, Instant::now, "operator-1"),
        "acko");
  }

  @Override
  protected void annotate(BackupKey key, String annotation, String value) {
    patch(
        ApiPath.of(key),
        JsonObject.of("metadata", JsonObject.of("annotations", JsonObject.of(annotation, value))));
  }

  @Override
  protected List<String> eventReasons(BackupKey key) {
    return environment
        .client()
        .v1()
        .events()
        .inNamespace(namespace())
        .withField("involvedObject.kind", key.kind().kind())
        .withField("involvedObject.name", key.name())
        .list()
        .getItems()
        .stream()
        .map(Event::getReason)
        .toList();
  }

  @Override
  protected String namespace() {
    return environment.namespace();
  }

  @Override
  protected void eventually(BooleanSupplier condition) {
    await().atMost(Duration.ofMinutes(2)).until(condition::getAsBoolean);
  }

  private JsonObject yaml(String text) {
    return JsonConverter.read(
            environment.client().getKubernetesSerialization().unmarshal("---\n" + text, Map.class))
        .asMap();
  }

  private ApiResponse patch(ApiPath path, JsonObject change) {
    return environment.api().patch(path, RestClient.ContentType.MERGE_PATCH, change);
  }

  private BackupKey create(BackupKind kind, String spec) {
    JsonObject resource =
        yaml(
            "{apiVersion: acko.io/v1alpha1, kind: %s, metadata: {name: a}, spec: {%s}}"
                .formatted(kind.kind(), spec));
    assertThat(
            environment
                .api()
                .create(
                    ApiPath.collection(namespace(), BackupKind.API_VERSION, kind.plural()),
                    resource))
        .isInstanceOf(ApiResponse.Accepted.class);
    BackupKey key = new BackupKey(kind, namespace(), "a");
    eventually(() -> changed.contains(key));
    return key;
  }

  @Test
  void aChangeAlsoEnqueuesTheCluster() {
    create(BackupKind.RESTORE, "clusterName: demo, backupName: b");

    eventually(() -> changedClusters.contains(new ClusterKey(namespace(), "demo")));
  }

  @Test
  void deletingAClusterEnqueuesItsBackups() {
    ClusterKey cluster = environment.createCluster().key();
    eventually(() -> watch.contains(cluster));
    BackupKey key =
        create(BackupKind.BACKUP, "clusterName: " + cluster.name() + ", " + DESTINATION);
    changed.clear();

    environment
        .client()
        .genericKubernetesResources("acko.io/v1alpha1", "AerospikeCluster")
        .inNamespace(cluster.namespace())
        .withName(cluster.name())
        .delete();

    eventually(() -> changed.contains(key) && !watch.contains(cluster));
    assertThat(watch.backups()).hasSize(1);
  }

  @Test
  void unknownInAnUnwatchedNamespace() {
    assertThat(repository().read(new BackupKey(BackupKind.BACKUP, "kube-system", "a")))
        .isInstanceOf(ReadResult.Unknown.class);
    assertThat(repository().list("kube-system").known()).isEmpty();
  }

  @Test
  void storesEveryFieldOfAScheduleStatus() {
    BackupKey key =
        create(BackupKind.SCHEDULE, "clusterName: demo, schedule: daily, " + DESTINATION);
    var stored = (BackupResource.Schedule) repository().read(key).found().orElseThrow();
    Instant time = Instant.parse("2026-01-31T02:00:00Z");
    var status =
        new BackupScheduleStatus(
            1,
            List.of(
                new Condition(
                    ConditionType.READY, Condition.Status.TRUE, "Scheduled", "", 1, time)),
            new JobAttempts(3, Optional.of("job"), CircuitBreaker.NEW),
            Optional.of(time),
            Optional.of(time.plusSeconds(1)),
            Optional.of(time.plusSeconds(2)),
            Optional.of("hash"),
            List.of(new BackupId("20260131T020000Z-a-b")),
            Optional.empty(),
            List.of(new BackupId("20260130T020000Z-a-b")));

    assertThat(stored.status()).isEqualTo(BackupScheduleStatus.NONE);
    repository()
        .updateStatus(new BackupResource.Schedule(stored.metadata(), stored.spec(), status));

    eventually(
        () ->
            repository().read(key).found().orElseThrow() instanceof BackupResource.Schedule now
                && now.status().equals(status));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      BACKUP   | {clusterName: other}                 | true
      BACKUP   | {destination: {s3: {prefix: a}}}     | true
      BACKUP   | {destination: {s3: {bucket: c}}}     | true
      BACKUP   | {destination: {pvc: {claimName: c}}} | true
      BACKUP   | {destination: {s3: {region: eu}}}    | false
      BACKUP   | {job: {parallel: 2}}                 | false
      RESTORE  | {clusterName: other}                 | true
      RESTORE  | {backupName: null}                   | true
      RESTORE  | {source: {pvc: {claimName: c}}}      | true
      RESTORE  | {backupId: a}                        | true
      RESTORE  | {existingRecords: Overwrite}                    | false
      SCHEDULE | {clusterName: other}                 | true
      SCHEDULE | {destination: {pvc: {claimName: d}}} | false
      """)
  void theCrdsRejectChangesOfFixedFields(BackupKind kind, String change, boolean fixed) {
    BackupKey key =
        create(
            kind,
            "clusterName: demo, "
                + switch (kind) {
                  case BACKUP -> "destination: {s3: {bucket: b}}";
                  case RESTORE -> "backupName: b";
                  case SCHEDULE -> "schedule: daily, " + DESTINATION;
                });

    ApiResponse response = patch(ApiPath.of(key), JsonObject.of("spec", yaml(change)));

    assertThat(response instanceof ApiResponse.Rejected rejected ? rejected.message() : "accepted")
        .contains(fixed ? "cannot be changed: create a new " + kind.kind() : "accepted");
  }
}
