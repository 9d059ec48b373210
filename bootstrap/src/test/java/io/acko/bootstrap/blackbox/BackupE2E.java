package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.aerospike.client.AerospikeClient;
import io.acko.bootstrap.CliRunner;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
class BackupE2E {
  private static final String BACKUP = "AerospikeBackup";
  private static final String RESTORE = "AerospikeRestore";
  private static final String SCHEDULE = "AerospikeBackupSchedule";

  private static final String CLAIM =
      """
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: backups}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """;

  @Test
  void sameManifestsRecoverADeletedNamespaceFromS3(ClusterUnderTest cluster) {
    try (S3Server s3 = new S3Server(cluster.client())) {
      String store =
          "{s3: {bucket: backups, prefix: db, endpoint: '%s', region: us-east-1, credentialsSecretName: s3}}"
              .formatted(s3.endpoint());
      cluster.createObjects(S3Server.SECRET);
      DataSet data = loadAndAwaitScheduledBackup(cluster, store);

      cluster.recreateNamespace();
      cluster.createObjects(S3Server.SECRET);

      assertRecovers(cluster, store, data);
      assertRestoreNeedsOverwrite(cluster, data);
    }
  }

  @Test
  void sameManifestsRecoverADeletedClusterFromAPvc(ClusterUnderTest cluster) {
    String store = "{pvc: {claimName: backups}}";
    cluster.createObjects(CLAIM);
    DataSet data = loadAndAwaitScheduledBackup(cluster, store);

    cluster.delete();
    for (String kind : List.of(SCHEDULE, BACKUP, RESTORE)) {
      cluster.resources(kind).delete();
      await("deletion of every " + kind)
          .until(() -> cluster.resources(kind).list().getItems().isEmpty());
    }

    assertRecovers(cluster, store, data);
  }

  /** Applies what a user keeps in Git, and waits until the cluster is Ready. */
  private static void applyManifests(ClusterUnderTest cluster, String store) {
    cluster.enforceRestrictedPodSecurity();
    cluster.createObjects(
        """
        apiVersion: acko.io/v1alpha1
        kind: AerospikeBackupSchedule
        metadata: {name: often}
        spec: {clusterName: db, schedule: "* * * * *", retention: {maxCount: 1}, destination: %s}
        """
            .formatted(store));
    cluster.create(
        """
        bootstrap: {restoreFrom: %s}
        aerospikeConfig:
          namespaces:
            - {name: test, replication-factor: 2, nsup-period: 120, storage-engine: {type: memory, data-size: 536870912}}
        """
            .formatted(store));
    cluster.awaitCondition("Ready", "True");
  }

  private static DataSet loadAndAwaitScheduledBackup(ClusterUnderTest cluster, String store) {
    applyManifests(cluster, store);
    assertThat(cluster.awaitCondition("Bootstrapped", "True").getReason())
        .isEqualTo("NoBackupFound");
    try (AerospikeClient client = cluster.connect()) {
      DataSet data = DataSet.load(client);
      awaitBackup(cluster, BackupE2E::hasAllRecords);
      return data;
    }
  }

  /** The data must be there as soon as the cluster is Ready, and the schedule must resume. */
  private static void assertRecovers(ClusterUnderTest cluster, String store, DataSet data) {
    applyManifests(cluster, store);
    try (AerospikeClient client = cluster.connect()) {
      data.assertIsIn(client);
    }
    assertThat(cluster.awaitCondition("Bootstrapped", "True").getReason()).isEqualTo("Restored");
    assertThat(awaitBackup(cluster, _ -> true)).matches(BackupE2E::hasAllRecords);
    await("status.lastBackup").until(() -> cluster.<Object>status("lastBackup") != null);
    assertThat(cluster.acko("status db").out()).containsPattern("backup +often-\\d+, started");
  }

  private static void assertRestoreNeedsOverwrite(ClusterUnderTest cluster, DataSet data) {
    cluster
        .resources(SCHEDULE)
        .withName("often")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"suspend\":true}}");
    assertThat(cluster.acko("backup db --name manual --timeout 10m").code()).isZero();
    try (AerospikeClient client = cluster.connect()) {
      DataSet.damage(client);

      CliRunner.Result refused =
          cluster.acko("restore db --name one --backup manual --timeout 10m");
      assertThat(refused.code()).isEqualTo(1);
      assertThat(refused.err()).contains("NamespaceNotEmpty", "existingRecords");

      assertThat(
              cluster
                  .acko(
                      "restore db --name two --backup manual --existing-records Overwrite --timeout 10m")
                  .code())
          .isZero();
      data.assertIsIn(client);
    }
  }

  /** Returns the oldest completed backup that matches. */
  private static GenericKubernetesResource awaitBackup(
      ClusterUnderTest cluster, Predicate<GenericKubernetesResource> matches) {
    return await("a completed backup")
        .until(
            () ->
                cluster.resources(BACKUP).list().getItems().stream()
                    .filter(one -> "Completed".equals(one.get("status", "phase")))
                    .filter(matches)
                    .toList(),
            found -> !found.isEmpty())
        .getFirst();
  }

  private static boolean hasAllRecords(GenericKubernetesResource backup) {
    return backup.<Number>get("status", "backup", "records").longValue() == DataSet.RECORDS;
  }
}
