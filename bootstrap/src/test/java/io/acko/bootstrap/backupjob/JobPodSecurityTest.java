package io.acko.bootstrap.backupjob;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.domain.backup.job.JobManifest;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.backup.job.SampleJobs;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupJobSettings;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.junit.jupiter.api.Test;

@WithControlPlane
class JobPodSecurityTest {

  @Test
  void everyJobPassesTheRestrictedStandard(ControlPlane plane) {
    try (KubernetesClient client = plane.newClient();
        ScratchNamespace namespace = ScratchNamespace.create(client, "jobs")) {
      client
          .namespaces()
          .withName(namespace.name())
          .edit(
              current ->
                  new NamespaceBuilder(current)
                      .editMetadata()
                      .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                      .endMetadata()
                      .build());
      client
          .resource(
              new ServiceAccountBuilder()
                  .withNewMetadata()
                  .withName("backup")
                  .endMetadata()
                  .build())
          .inNamespace(namespace.name())
          .create();
      JsonObject settings = JsonObject.of("serviceAccountName", "backup");
      JsonObject root =
          settings.with("securityContext", JsonObject.of("runAsUser", JsonValue.of(0)));
      JobTask backup = SampleJobs.tasks().getFirst();

      // Admission reads the namespace's label from a cache.
      await()
          .untilAsserted(
              () ->
                  assertThatThrownBy(
                          () -> createPod(client, namespace, SampleJobs.S3, root, backup))
                      .hasMessageContaining("violates PodSecurity"));
      for (BackupDestination destination : List.of(SampleJobs.S3, SampleJobs.PVC)) {
        SampleJobs.tasks()
            .forEach(task -> createPod(client, namespace, destination, settings, task));
      }
    }
  }

  private static void createPod(
      KubernetesClient client,
      ScratchNamespace namespace,
      BackupDestination destination,
      JsonObject settings,
      JobTask task) {
    JsonObject manifest =
        JobManifest.of(SampleJobs.job(destination, BackupJobSettings.read(settings), task));
    Job job = client.getKubernetesSerialization().unmarshal(JsonPrinter.print(manifest), Job.class);
    client
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withName("job")
                .endMetadata()
                .withSpec(job.getSpec().getTemplate().getSpec())
                .build())
        .inNamespace(namespace.name())
        .dryRun()
        .create();
  }
}
