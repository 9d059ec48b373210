package io.acko.domain.backup.job;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;

/**
 * Everything from which {@link JobManifest} builds a Job.
 *
 * @param name the name of the Job; at most 63 characters
 * @param operatorImage the operator's image, which the {@link JobStep} containers run
 * @param openShift whether the Job runs on OpenShift, which itself assigns the user and group IDs
 */
public record BackupJob(
    ClusterKey cluster,
    String name,
    Owner owner,
    BackupDestination destination,
    BackupJobSettings settings,
    String operatorImage,
    boolean openShift,
    JobTask task) {

  /** Label of a Job and its pod: the UID of the owner. */
  public static final String OWNER_UID_LABEL = PersistedKey.OWNER_UID.key();

  /** Returns the name of the operator's image when it is built from source. */
  public static String localImage(String version) {
    return "acko:" + version;
  }

  /**
   * The {@code acko.io/v1alpha1} resource that controls the Job. The kind is empty if the CLI has
   * started the Job.
   */
  public record Owner(String kind, String name, Uid uid) {}
}
