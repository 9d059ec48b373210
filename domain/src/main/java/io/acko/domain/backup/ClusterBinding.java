package io.acko.domain.backup;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import java.util.Optional;

/**
 * Makes a backup or restore run once, and only for the cluster that it was meant for. An annotation
 * records that cluster, because a copy of the resource keeps it and loses the status (ADR 0092).
 */
final class ClusterBinding {
  /** The UID of the cluster; empty while there is none. */
  private static final String ANNOTATION = "acko.io/accepted-for";

  private ClusterBinding() {}

  /** Returns why the resource must not run, unless a person has asked for a retry. */
  static Optional<Failure> violation(BackupObservation observed) {
    BackupResource resource = observed.resource();
    String accepted = resource.metadata().annotations().get(ANNOTATION);
    Optional<BackupStatus> status = BackupPlanner.transferStatus(resource);
    if (accepted == null || status.isEmpty() || status.get().phase() == BackupPhase.FAILED) {
      return Optional.empty();
    }
    if (status.get().observedGeneration() == 0) {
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
                "AerospikeCluster " + resource.clusterName() + " was deleted meanwhile"));
  }

  /** Returns the write that must follow the status and precede a Job, if it is still needed. */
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
