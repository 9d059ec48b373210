package io.acko.domain.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JobManifestTest {
  private static final JobTask BACKUP = SampleJobs.tasks().getFirst();

  private static JsonObject template(BackupDestination to, JsonObject settings, JobTask task) {
    return JobManifest.of(SampleJobs.job(to, BackupJobSettings.read(settings), task))
        .map("spec")
        .map("template");
  }

  @Test
  void userLabelsCannotMakeThePodMatchTheDatabaseSelector() {
    JsonObject database =
        JsonObject.ofTexts(new ObjectNames(new ClusterKey("shop", "demo")).selector());
    JsonObject settings = JsonObject.of("metadata", JsonObject.of("labels", database));

    assertThat(template(SampleJobs.S3, settings, BACKUP).map("metadata").map("labels").texts())
        .containsEntry(ObjectNames.INSTANCE_LABEL, "demo")
        .containsEntry(ObjectNames.NAME_LABEL, ObjectNames.JOB_APPLICATION);
  }

  private static List<JsonObject> containers(BackupDestination to, JobTask task) {
    JsonObject pod = template(to, JsonObject.EMPTY, task).map("spec");
    return Stream.of("initContainers", "containers")
        .flatMap(list -> pod.list(list).maps().stream())
        .toList();
  }

  @Test
  void onlyTheToolsGetCredentialsOrThePvc() {
    assertThat(SampleJobs.tasks())
        .flatMap(task -> List.of(containers(SampleJobs.S3, task), containers(SampleJobs.PVC, task)))
        .flatMap(containers -> containers)
        .filteredOn(
            one -> JsonPrinter.print(one).matches(".*(secretKeyRef|mountPath.:./backups).*"))
        .map(container -> container.text("image").orElseThrow())
        .containsOnly(
            BackupJobSettings.DEFAULT_ABSCTL_IMAGE, BackupJobSettings.DEFAULT_RCLONE_IMAGE);
  }

  @Test
  void onlyBackupsAndDeletionsCanWriteToThePvc() {
    assertThat(SampleJobs.tasks())
        .flatMap(task -> containers(SampleJobs.PVC, task))
        .filteredOn(
            container ->
                container.list("volumeMounts").maps().stream()
                    .anyMatch(mount -> mount.has("name", "backups") && !mount.isTrue("readOnly")))
        .map(container -> container.text("name").orElseThrow())
        .containsExactly("prepare-store", "back-up", "write-manifest", "change-store");
  }

  @Test
  void jobRunsWhereTheClusterRunsUnlessItsSettingsDiffer() {
    ClusterSpec cluster =
        ClusterSpec.read(
            Doc.of(
                "{podSpec: {imagePullSecrets: [{name: a}], nodeSelector: {pool: db}, tolerations: [{key: db}], aerospikeContainer: {resources: {limits: {memory: 64Gi}}}}}"));
    BackupJobSettings own = BackupJobSettings.read(Doc.of("{nodeSelector: {disk: big}}"));

    JsonObject pod =
        template(SampleJobs.S3, own.beside(cluster, new TreeMap<>()).document(), BACKUP)
            .map("spec");

    assertThat(pod.list("imagePullSecrets")).isEqualTo(cluster.pod().imagePullSecrets());
    assertThat(pod.list("tolerations")).isEqualTo(cluster.pod().tolerations());
    assertThat(pod.map("nodeSelector")).isEqualTo(own.nodeSelector());
    assertThat(pod.list("containers").maps().getFirst().text("resources", "limits", "memory"))
        .contains("2Gi");
  }

  @Test
  void inheritsTheMetadataOfTheDatabasePodsUnlessItInjectsSomething() {
    ClusterSpec cluster =
        ClusterSpec.read(
            Doc.of(
                """
                {podSpec: {metadata: {
                  labels: {team: a, sidecar.istio.io/inject: "false", kuma.io/sidecar-injection: enabled},
                  annotations: {note: b, linkerd.io/inject: disabled, prometheus.io/scrape: "true",
                    vault.hashicorp.com/agent-inject: "true",
                    container.apparmor.security.beta.kubernetes.io/aerospike-server: unconfined}}}}
                """));
    BackupJobSettings own = BackupJobSettings.read(Doc.of("{metadata: {labels: {own: c}}}"));

    JsonObject pod =
        template(
                SampleJobs.S3,
                own.beside(cluster, cluster.pod().metadata().labels()).document(),
                BACKUP)
            .map("metadata");

    assertThat(pod.map("labels").texts())
        .containsKeys("sidecar.istio.io/inject", "own", "team")
        .doesNotContainKeys("kuma.io/sidecar-injection");
    assertThat(pod.map("annotations").texts()).containsOnlyKeys("linkerd.io/inject", "note");
  }

  @Test
  void storedSpecHasNoValueOfAVariable() {
    JsonObject spec = Doc.of("{podSpec: {sidecars: [{env: [{name: PASSWORD, value: hunter2}]}]}}");
    JobTask backup = SampleJobs.backup("nightly", 1, List.of(), "A1", spec);

    assertThat(JsonPrinter.print(template(SampleJobs.S3, JsonObject.EMPTY, backup)))
        .contains("PASSWORD")
        .doesNotContain("hunter2");
  }

  @Test
  void openShiftAssignsTheUser() {
    BackupJob job = SampleJobs.job(SampleJobs.PVC, BackupJobSettings.DEFAULT, BACKUP);
    BackupJob onOpenShift =
        new BackupJob(
            job.cluster(),
            "a",
            job.owner(),
            job.destination(),
            job.settings(),
            job.operatorImage(),
            true,
            BACKUP);

    assertThat(JsonPrinter.print(JobManifest.of(job))).contains("runAsUser", "fsGroup");
    assertThat(JsonPrinter.print(JobManifest.of(onOpenShift)))
        .doesNotContain("runAsUser", "fsGroup");
  }
}
