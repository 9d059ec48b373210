package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;

/**
 * {@code spec.bootstrap}: where a new cluster gets its data from.
 *
 * @param restoreFrom a {@link BackupDestination}, as the user wrote it
 * @param job the {@link BackupJobSettings}, as the user wrote them
 */
public record BootstrapSettings(JsonObject restoreFrom, JsonObject job) {

  static BootstrapSettings read(JsonObject bootstrap) {
    return new BootstrapSettings(bootstrap.map("restoreFrom"), bootstrap.map("job"));
  }

  /** Returns the location for display. */
  public String url() {
    return BackupDestination.read(restoreFrom)
        .map(BackupDestination::url)
        .orElse("spec.bootstrap.restoreFrom");
  }

  /** Returns the spec of the AerospikeRestore: the newest complete backup, if there is one. */
  public JsonObject restoreSpec(String clusterName) {
    return JsonObject.build()
        .put("clusterName", clusterName)
        .put("source", restoreFrom)
        .put("allowNoBackup", true)
        .putUnlessEmpty("job", job)
        .build();
  }

  /** Returns whether a restore has these settings. Its other fields belong to the user. */
  public boolean isAppliedTo(RestoreSpec restore) {
    return restore.source().equals(BackupDestination.read(restoreFrom))
        && restore.job().equals(BackupJobSettings.read(job));
  }
}
