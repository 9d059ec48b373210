package io.acko.domain.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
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
        .containsEntry(ObjectNames.NAME_LABEL, BackupJob.APPLICATION);
  }

  @Test
  void serverImageGetsNoCredentials() {
    JsonObject pod = template(SampleJobs.S3, JsonObject.EMPTY, BACKUP).map("spec");

    assertThat(pod.list("initContainers").maps())
        .filteredOn(container -> JsonPrinter.print(container).contains("secretKeyRef"))
        .map(container -> container.text("name").orElseThrow())
        .containsExactly("check-store", "back-up");
  }

  @Test
  void onlyBackupsAndDeletionsCanWriteToThePvc() {
    assertThat(SampleJobs.tasks())
        .map(task -> template(SampleJobs.PVC, JsonObject.EMPTY, task).map("spec"))
        .map(pod -> pod.list("containers").maps().getFirst().list("volumeMounts").maps().getLast())
        .map(mount -> mount.isTrue("readOnly"))
        .containsExactly(false, true, true, true, false);
  }

  @Test
  void backupUsesThePullSecretsOfTheCluster() {
    JsonArray secrets = JsonArray.of(JsonObject.of("name", "registry"));
    JsonObject spec = JsonObject.of("podSpec", JsonObject.of("imagePullSecrets", secrets));
    JobTask backup = SampleJobs.backup("nightly", 1, List.of(), "A1", spec);

    assertThat(template(SampleJobs.S3, JsonObject.EMPTY, backup).at("spec", "imagePullSecrets"))
        .contains(secrets);
  }

  @Test
  void openShiftAssignsTheUser() {
    BackupJob job = SampleJobs.job(SampleJobs.PVC, BackupJobSettings.DEFAULT, BACKUP);
    BackupJob onOpenShift =
        new BackupJob("shop", "a", job.owner(), job.destination(), job.settings(), true, BACKUP);

    assertThat(JsonPrinter.print(JobManifest.of(job))).contains("runAsUser", "fsGroup");
    assertThat(JsonPrinter.print(JobManifest.of(onOpenShift)))
        .doesNotContain("runAsUser", "fsGroup");
  }
}
