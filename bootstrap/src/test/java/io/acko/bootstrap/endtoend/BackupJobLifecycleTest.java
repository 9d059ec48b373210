package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.mapping.BackupMapping;
import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.backup.job.JobRequest;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.BackupSummary;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Runs backups, restores and schedules with the real Job controller, garbage collector and RBAC. No
 * node matches the Jobs' pods, so that the test decides how each of them ends.
 */
@WithControlPlane(exclusive = true)
class BackupJobLifecycleTest {
  private static final String CLUSTER = ClusterUnderLoad.NAME;
  private static final String JOB = "job: {nodeSelector: {example.com/node: none}}";
  private static final String STORE = "{s3: {bucket: backups, credentialsSecretName: s3}}";
  private static final String OLD = "20260101T020000Z-nightly-1-aaaaa";
  private static final String NEW = "20260102T020000Z-nightly-2-bbbbb";

  @AutoClose private final OperatorFixture rig;
  private final AuditLog.Mark begin;
  private final Set<String> endedPods = new HashSet<>();

  BackupJobLifecycleTest(ControlPlane controlPlane) {
    begin = controlPlane.auditLog().mark();
    rig = new OperatorFixture(controlPlane);
    rig.client
        .namespaces()
        .withName(rig.namespace.name())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"labels\":{\"pod-security.kubernetes.io/enforce\":\"restricted\"}}}");
  }

  @AfterEach
  void noRequestWasForbidden() {
    assertThat(rig.requests(begin))
        .filteredOn(entry -> entry.responseCode() == HttpURLConnection.HTTP_FORBIDDEN)
        .isEmpty();
  }

  @Test
  void aBackupWaitsRetriesAndSurvivesAnOperatorRestart() throws InterruptedException {
    BackupKey backup = apply(BackupKind.BACKUP, "destination: " + STORE);
    awaitReason(backup, "ClusterNotFound");
    createCluster();

    end(backup, 1, "StoreUnavailable The store did not answer");
    rig.client.resource(nextPod(backup)).delete();
    awaitStatus(
        backup, status -> status.attempts().count() == 3 && status.phase() == BackupPhase.RUNNING);
    nextPod(backup);
    rig.stopOperator();
    assertThat(jobs()).hasSize(1);
    end(backup, 0, report("BackedUp", NEW, 7));
    rig.startOperator();

    awaitReason(backup, "BackedUp");
    assertThat(status(backup).attempts().count()).isEqualTo(3);
    assertThat(status(backup).backup().map(BackupSummary::location))
        .contains("s3://backups/" + NEW);
    awaitNoJobs();
    assertNoWrites();
  }

  @Test
  void aPermanentFailureIsRetriedOnlyOnRequest() throws InterruptedException {
    createCluster();
    BackupKey backup = apply(BackupKind.BACKUP, "destination: " + STORE);

    end(backup, 1, "InvalidSpec The request is invalid");

    awaitReason(backup, "InvalidSpec");
    assertNoWrites();
    assertThat(status(backup).phase()).isEqualTo(BackupPhase.FAILED);
    assertThat(rig.events("InvalidSpec")).hasSize(1);
    assertThat(rig.isConverged(CLUSTER)).isTrue();

    force(backup);
    nextPod(backup);
    resource(backup).delete();
    awaitNoJobs();
  }

  @Test
  void aRestoreFindsItsBackupAndThenWritesIt() {
    createCluster();
    BackupKey restore = apply(BackupKind.RESTORE, "source: " + STORE);
    end(restore, 0, "{'result':'NoBackup'}");
    awaitStatus(restore, status -> status.attempts().count() == 2);
    end(restore, 0, report("Found", OLD, 0));
    end(
        restore,
        0,
        "{'result':'Restored','namespaces':[{'name':'test','written':0,'expired':0,'existed':0}]}");

    awaitReason(restore, "Restored");
    assertThat(status(restore).backup().map(BackupSummary::id)).contains(new BackupId(OLD));
    awaitNoJobs();
  }

  @Test
  void aScheduleCreatesBackupsAndDeletesTheOlderOne() {
    createCluster();
    int hour = rig.clock.now().plus(Duration.ofHours(12)).atZone(ZoneOffset.UTC).getHour();
    BackupKey schedule =
        apply(
            BackupKind.SCHEDULE,
            "destination: " + STORE + ", schedule: 0 " + hour + " * * *, retention: {maxCount: 1}");
    String listed = "{'result':'Listed','completeCount':%d,'complete':[%s],'incomplete':[]}";

    BackupKey first = nextScheduledBackup(List.of());
    end(first, 0, report("BackedUp", OLD, 7));
    end(schedule, 0, listed.formatted(1, "'" + OLD + "'"));
    awaitNoJobs();
    BackupKey second = nextScheduledBackup(List.of(first));
    end(second, 0, report("BackedUp", NEW, 7));
    end(schedule, 1, "StoreAccessDenied Access denied");
    until(() -> !rig.events("AttemptFailed").isEmpty());
    end(schedule, 0, listed.formatted(2, "'" + OLD + "','" + NEW + "'"));

    assertThat(nextPod(schedule).getSpec().getInitContainers().getLast().getEnv())
        .filteredOn(variable -> variable.getName().equals(JobRequest.VARIABLE))
        .map(variable -> JobRequest.parse(variable.getValue()).orElseThrow().task())
        .containsExactly(new JobTask.Delete(schedule.name(), List.of(new BackupId(OLD))));
    end(schedule, 0, "{'result':'Deleted'}");
    awaitNoJobs();
    resource(schedule).delete();
    assertThat(backups()).containsExactly(second);
  }

  @Test
  void aClusterIsReadyOnlyAfterItsBootstrap() {
    BackupKey restore =
        new BackupKey(BackupKind.RESTORE, rig.namespace.name(), CLUSTER + "-bootstrap");
    applyBootstrap("{s3: {bucket: missing}}", JOB);
    until(() -> resource(restore).get() != null);
    end(restore, 1, "BucketNotFound The bucket does not exist");
    until(() -> !rig.events("AttemptFailed").isEmpty());
    assertThat(rig.events("AttemptFailed").getFirst().getMessage())
        .contains("The bucket does not exist");
    awaitStatus(restore, status -> status.attempts().count() == 2);
    rig.awaitStatus(
        CLUSTER,
        "a bootstrap that is still waiting",
        _ -> rig.message(CLUSTER, "Bootstrapped").contains("to restore from s3://missing"));

    // The restore with the missing bucket keeps retrying until it is replaced.
    String former = resource(restore).get().getMetadata().getUid();
    applyBootstrap(STORE, JOB);
    until(
        () -> {
          var present = resource(restore).get();
          return present != null && !present.getMetadata().getUid().equals(former);
        });
    awaitStatus(restore, status -> status.attempts().activeJob().isPresent());
    applyBootstrap(STORE, JOB.replace("}}", "}, parallel: 2}"));
    awaitStatus(restore, status -> status.attempts().count() == 2);
    rig.awaitStatus(CLUSTER, "two ready pods", _ -> rig.status(CLUSTER, "health").equals("2/2"));
    assertThat(rig.condition(CLUSTER, "Ready")).startsWith("False/");

    end(restore, 0, "{'result':'NoBackup'}");
    ClusterUnderLoad.awaitConverged(rig);
    assertThat(rig.condition(CLUSTER, "Bootstrapped")).startsWith("True/");
  }

  @Test
  void anInvalidScheduleIsReportedWithoutTheWebhook() {
    BackupKey schedule =
        apply(BackupKind.SCHEDULE, "destination: " + STORE + ", schedule: 0 0 2 * * *");

    until(() -> !rig.events("InvalidSpec").isEmpty());
    assertThat(rig.events("InvalidSpec").getFirst().getMessage())
        .contains("spec.schedule", "five fields");

    force(schedule);
    assertThat(jobs()).isEmpty();
  }

  @Test
  void clustersAreReconciledUntilTheBackupCrdsAreInstalled() {
    rig.stopOperator();
    var definition = rig.client.resource(CustomResourceDefinitions.BACKUPS.parsed());
    try {
      definition.delete();
      until(() -> definition.get() == null);
      rig.startOperator();
      createCluster();
    } finally {
      OperatorFixture.installCrds(rig.client);
    }

    nextPod(apply(BackupKind.BACKUP, "destination: " + STORE));
  }

  private void createCluster() {
    rig.applyText(ClusterUnderLoad.yaml("  size: 3\n", "  size: 2\n"));
    ClusterUnderLoad.awaitConverged(rig);
  }

  private void applyBootstrap(String source, String job) {
    rig.applyText(
        ClusterUnderLoad.yaml(
            "  size: 3\n", "  size: 2\n  bootstrap: {restoreFrom: " + source + ", " + job + "}\n"));
  }

  private BackupKey apply(BackupKind kind, String spec) {
    rig.client
        .resource(
            """
        apiVersion: acko.io/v1alpha1
        kind: %s
        metadata: {name: nightly}
        spec: {clusterName: %s, %s, %s}
        """
                .formatted(kind.kind(), CLUSTER, JOB, spec))
        .inNamespace(rig.namespace.name())
        .create();
    return new BackupKey(kind, rig.namespace.name(), "nightly");
  }

  private Resource<GenericKubernetesResource> resource(BackupKey key) {
    return rig.client
        .genericKubernetesResources(BackupKind.API_VERSION, key.kind().kind())
        .inNamespace(key.namespace())
        .withName(key.name());
  }

  private List<BackupKey> backups() {
    return rig
        .client
        .genericKubernetesResources(BackupKind.API_VERSION, BackupKind.BACKUP.kind())
        .inNamespace(rig.namespace.name())
        .list()
        .getItems()
        .stream()
        .map(
            one ->
                new BackupKey(BackupKind.BACKUP, rig.namespace.name(), one.getMetadata().getName()))
        .toList();
  }

  /**
   * The clock goes back afterwards, because the age of a Job is measured against the API server's.
   */
  private BackupKey nextScheduledBackup(List<BackupKey> known) {
    Duration ahead = Duration.ofDays(known.size() + 1);
    rig.clock.forward(ahead);
    until(() -> backups().size() > known.size());
    rig.clock.forward(ahead.negated());
    return backups().getLast();
  }

  /** Reads a restore as a backup too, because they have the same status. */
  private BackupStatus status(BackupKey key) {
    return ((BackupResource.Backup)
            BackupMapping.read(BackupKind.BACKUP, JsonConverter.fromModel(resource(key).get())))
        .status();
  }

  private void awaitStatus(BackupKey key, Predicate<BackupStatus> condition) {
    await().atMost(OperatorFixture.TIMEOUT).until(() -> status(key), condition);
  }

  private void awaitReason(BackupKey key, String reason) {
    awaitStatus(
        key, status -> status.ready().filter(ready -> ready.reason().equals(reason)).isPresent());
  }

  private void force(BackupKey key) {
    resource(key)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"acko.io/force-reconcile\":\"true\"}}}");
    until(
        () ->
            !resource(key)
                .get()
                .getMetadata()
                .getAnnotations()
                .containsKey("acko.io/force-reconcile"));
  }

  private List<Job> jobs() {
    return rig.client.batch().v1().jobs().inNamespace(rig.namespace.name()).list().getItems();
  }

  private List<Pod> pods(String label, String value) {
    return rig.client
        .pods()
        .inNamespace(rig.namespace.name())
        .withLabel(label, value)
        .list()
        .getItems();
  }

  private void awaitNoJobs() {
    until(
        () ->
            jobs().isEmpty()
                && pods(ObjectNames.NAME_LABEL, ObjectNames.JOB_APPLICATION).isEmpty());
  }

  /** Waits until the only pod of a resource is one that the test has not ended. */
  private Pod nextPod(BackupKey key) {
    String owner = resource(key).get().getMetadata().getUid();
    return await("a pod of " + key)
        .atMost(OperatorFixture.TIMEOUT)
        .until(
            () -> pods(BackupJob.OWNER_UID_LABEL, owner),
            pods ->
                pods.size() == 1
                    && pods.getFirst().getMetadata().getDeletionTimestamp() == null
                    && !endedPods.contains(pods.getFirst().getMetadata().getUid()))
        .getFirst();
  }

  /** Ends the next pod as the kubelet would, with a termination message in which ' stands for ". */
  private void end(BackupKey key, int exitCode, String message) {
    Pod pod = nextPod(key);
    endedPods.add(pod.getMetadata().getUid());
    JsonObject terminated =
        JsonObject.build()
            .put("exitCode", exitCode)
            .put("message", message.replace('\'', '"'))
            .build();
    JsonObject container =
        JsonObject.of("name", pod.getSpec().getContainers().getFirst().getName())
            .with("state", JsonObject.of("terminated", terminated));
    JsonObject status =
        JsonObject.of("phase", exitCode == 0 ? "Succeeded" : "Failed")
            .with("containerStatuses", JsonArray.of(container));
    rig.client
        .resource(pod)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            JsonPrinter.print(JsonObject.of("status", status)));
  }

  private static String report(String result, String id, int records) {
    return "{'result':'%s','backup':{'id':'%s','serverVersion':'8.1.2.5','sizeBytes':1,'namespaces':[{'name':'test','records':%d,'dataBytes':1,'indexes':0}]}}"
        .formatted(result, id, records);
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(OperatorFixture.TIMEOUT).until(condition);
  }

  /**
   * The backup loop has no queue to wait for, and notices a change of the clock within a second.
   */
  private void assertNoWrites() {
    IdleAssertions.assertNoWrites(rig);
    AuditLog.Mark quiet = rig.controlPlane.auditLog().mark();
    rig.reconcileAfter(Duration.ofMinutes(2));
    await("no write")
        .during(Duration.ofSeconds(2))
        .atMost(OperatorFixture.TIMEOUT)
        .until(() -> rig.writes(quiet).isEmpty());
  }
}
