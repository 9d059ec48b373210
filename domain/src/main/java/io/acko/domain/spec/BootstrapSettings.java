package io.acko.domain.spec;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.util.Optional;

/**
 * {@code spec.bootstrap}: where a new cluster gets its data from.
 *
 * @param restoreFrom a {@link BackupDestination}, as the user wrote it
 * @param backupId the backup to restore; empty for the last good backup, if any
 * @param job the {@link BackupJobSettings}, as the user wrote them
 */
public record BootstrapSettings(
    JsonObject restoreFrom,
    Optional<String> backupId,
    JsonArray namespaces,
    JsonArray sets,
    JsonObject job) {

  static BootstrapSettings read(JsonObject bootstrap) {
    return new BootstrapSettings(
        bootstrap.map("restoreFrom"),
        bootstrap.nonEmptyText("backupId"),
        bootstrap.list("namespaces"),
        bootstrap.list("sets"),
        bootstrap.map("job"));
  }

  /** Returns the location for display. */
  public String url() {
    return BackupDestination.read(restoreFrom)
        .map(BackupDestination::url)
        .orElse("spec.bootstrap.restoreFrom");
  }

  /**
   * Returns the spec of the AerospikeRestore that loads the data into the new cluster.
   *
   * @param mayStartEmpty whether the cluster may start without data if the source has no backup;
   *     ignored if {@code backupId} is set
   */
  public JsonObject restoreSpec(String clusterName, boolean mayStartEmpty) {
    return JsonObject.build()
        .put("clusterName", clusterName)
        .put("source", restoreFrom)
        .putText("backupId", backupId)
        .put("allowNoBackup", mayStartEmpty && backupId.isEmpty())
        .putUnlessEmpty("namespaces", namespaces)
        .putUnlessEmpty("sets", sets)
        .putUnlessEmpty("job", job)
        .build();
  }

  /**
   * Returns whether a restore selects the same source, backup, namespaces and sets as these
   * settings.
   */
  public boolean hasSourceOf(RestoreSpec restore) {
    return restore.source().equals(BackupDestination.read(restoreFrom))
        && restore.backupId().map(BackupId::text).equals(backupId)
        && restore.namespaces().equals(namespaces.texts())
        && restore.sets().equals(sets.texts());
  }
}
