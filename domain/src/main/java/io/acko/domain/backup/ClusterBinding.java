package io.acko.domain.backup;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import java.util.Optional;

/**
 * Ensures that a backup or restore runs only once, and only for the cluster that it was created for
 * (ADR 0092).
 *
 * <p>When a resource is copied, the copy keeps the annotations but loses the status, so it would
 * run again. The operator therefore records the UID of the cluster in an annotation. It refuses a
 * resource that has this annotation although the operator has not written its status, or whose
 * annotation names another cluster.
 */
final class ClusterBinding {
  /**
   * The annotation that holds the UID of the cluster. Its value is empty while the cluster does not
   * exist.
   */
  private static final String ANNOTATION = PersistedKey.ACCEPTED_FOR.key();

  private ClusterBinding() {}

  /**
   * Returns why the resource must not run; empty if it may run. A backup schedule is not checked. A
   * resource in the phase {@code Failed} is not checked, so that the user can request a retry.
   */
  static Optional<Failure> violation(BackupObservation observed) {
    BackupResource resource = observed.resource();
    String accepted = resource.metadata().annotations().get(ANNOTATION);
    Optional<BackupStatus> status = BackupPlanner.transferStatus(resource);
    // Only a schedule gives an empty Optional. A backup or restore always has a status object.
    if (accepted == null || status.isEmpty() || status.get().phase() == BackupPhase.FAILED) {
      return Optional.empty();
    }
    boolean statusNeverWritten = status.get().observedGeneration() == 0;
    if (statusNeverWritten) {
      return Optional.of(
          new Failure.Rejected(
              FailureReason.ALREADY_ACCEPTED,
              "This resource was copied or has lost its status, so it may have run before"));
    }
    return accepted.isEmpty() || accepted.equals(clusterUid(observed))
        ? Optional.empty()
        : Optional.of(
            new Failure.Rejected(
                FailureReason.CLUSTER_DELETED,
                "AerospikeCluster "
                    + resource.clusterName()
                    + " was deleted before this backup or restore had completed"));
  }

  /**
   * Returns the write that sets the annotation, or empty if no write is needed. The write must run
   * after the status write and before a Job is created.
   */
  static Optional<BackupWrite> write(BackupObservation observed) {
    String uid = clusterUid(observed);
    Optional<BackupStatus> status = BackupPlanner.transferStatus(observed.resource());
    if (status.isEmpty() || status.get().phase() == BackupPhase.COMPLETED) {
      return Optional.empty();
    }
    if (uid.equals(observed.resource().metadata().annotations().get(ANNOTATION))) {
      return Optional.empty();
    }
    return Optional.of(new BackupWrite.Annotate(ANNOTATION, uid));
  }

  private static String clusterUid(BackupObservation observed) {
    return observed
        .cluster()
        .map(ObservedCluster::resource)
        .filter(cluster -> !cluster.deleting())
        .map(cluster -> cluster.uid().text())
        .orElse("");
  }
}
