package io.acko.domain.observation;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.LastResort;
import io.acko.domain.spec.BootstrapSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The progress of a bootstrap, which restores a backup into a new cluster ({@code spec.bootstrap}).
 * The condition {@code Bootstrapped} reports this state.
 *
 * <p>The operator treats a bootstrap as unfinished until it has proof that the bootstrap has ended.
 * A lost status or a stale cache can therefore delay readiness, but cannot make an empty cluster
 * Ready (ADR 0084).
 */
public record BootstrapState(
    Stage stage, String reason, String message, List<LastResort> lastResorts) {

  /**
   * Cluster annotation that ends the bootstrap. Its value must be the cluster's UID, so the
   * annotation has no effect on a copy of the cluster.
   */
  public static final String SKIP = PersistedKey.SKIP_BOOTSTRAP.key();

  private static final BootstrapState EXISTING =
      ended(
          "ExistingCluster",
          "spec.bootstrap has no effect, because the cluster is not new. To restore a backup into it, create an AerospikeRestore");

  /** Whether the cluster still waits for its data. */
  public enum Stage {
    RESTORING,
    FAILED,
    ENDED
  }

  public BootstrapState {
    lastResorts = List.copyOf(lastResorts);
  }

  private BootstrapState(Stage stage, String reason, String message) {
    this(stage, reason, message, List.of());
  }

  public boolean hasEnded() {
    return stage == Stage.ENDED;
  }

  /** Returns the state; empty without {@code spec.bootstrap}. */
  public static Optional<BootstrapState> of(ObservedCluster observed) {
    return observed.resource().spec().bootstrap().map(settings -> of(observed, settings));
  }

  private static BootstrapState of(ObservedCluster observed, BootstrapSettings settings) {
    ClusterResource cluster = observed.resource();
    if (cluster.status().milestones().bootstrapEnded().orElse(false)) {
      return EXISTING;
    }
    Optional<BackupResource.Restore> restore = restore(observed);
    if (restore.filter(one -> one.status().phase() == BackupPhase.COMPLETED).isPresent()) {
      return completed(restore.get().status(), settings);
    }
    if (isSkipped(cluster)) {
      return ended("BootstrapSkipped", "The annotation " + SKIP + " has ended the bootstrap");
    }
    if (StatusBackup.hasBootstrapEnded(observed)
        || (restore.isEmpty() && ranWithoutBootstrap(cluster.status()))) {
      return EXISTING;
    }
    return unfinished(observed, restore, settings);
  }

  /**
   * Returns whether a restore is the cluster's bootstrap, and the user has skipped or removed the
   * bootstrap.
   */
  public static boolean isCancelled(ClusterResource cluster, BackupResource.Restore restore) {
    String owner = restore.metadata().labels().get(ObjectNames.CLUSTER_UID_LABEL);
    return cluster.uid().text().equals(owner)
        && restore.metadata().name().equals(cluster.names().bootstrapRestore().name())
        && (isSkipped(cluster) || cluster.spec().bootstrap().isEmpty());
  }

  private static boolean isSkipped(ClusterResource cluster) {
    return cluster.uid().text().equals(cluster.annotations().get(SKIP));
  }

  /**
   * Returns whether the bootstrap may be unfinished. This method reads only the resource and its
   * stored status.
   */
  public static boolean isUnfinished(ClusterResource cluster) {
    return cluster
        .status()
        .milestones()
        .bootstrapEnded()
        .map(ended -> !ended)
        .orElseGet(
            () -> cluster.spec().bootstrap().isPresent() && !ranWithoutBootstrap(cluster.status()));
  }

  /**
   * Returns the AerospikeRestore that this cluster has created. A restore of an earlier cluster
   * with the same name is ignored.
   */
  public static Optional<BackupResource.Restore> restore(ObservedCluster observed) {
    String uid = observed.resource().uid().text();
    return restoreWithItsName(observed)
        .filter(one -> uid.equals(one.metadata().labels().get(ObjectNames.CLUSTER_UID_LABEL)));
  }

  /**
   * Returns the AerospikeRestore with the bootstrap's name, even if this cluster did not create it.
   */
  public static Optional<BackupResource.Restore> restoreWithItsName(ObservedCluster observed) {
    String name = observed.resource().names().bootstrapRestore().name();
    return observed.kubernetes().backups().stream()
        .flatMap(
            one -> one instanceof BackupResource.Restore restore ? Stream.of(restore) : Stream.of())
        .filter(one -> one.metadata().name().equals(name))
        .findAny();
  }

  private static boolean ranWithoutBootstrap(ClusterStatus status) {
    return status.appliedSpec().isPresent() && status.milestones().bootstrapEnded().isEmpty();
  }

  private static BootstrapState completed(BackupStatus restore, BootstrapSettings settings) {
    return restore
        .backup()
        .map(_ -> ended("Restored", restore.message()))
        .orElseGet(
            () ->
                ended(
                    "NoBackupFound",
                    "The cluster started empty, because there was no complete backup at "
                        + settings.url()));
  }

  private static BootstrapState unfinished(
      ObservedCluster observed,
      Optional<BackupResource.Restore> restore,
      BootstrapSettings settings) {
    ClusterResource cluster = observed.resource();
    String name = "AerospikeRestore " + cluster.names().bootstrapRestore().name();
    if (restore.isEmpty()) {
      return new BootstrapState(
          Stage.RESTORING,
          "Restoring",
          restoreWithItsName(observed).isPresent()
              ? name
                  + " was not created by this cluster. Delete it, so that the bootstrap can start"
              : name + " does not exist yet. If that persists, check that its CRD is installed");
    }
    Optional<BackupStatus> status =
        restore
            .filter(one -> one.status().observedGeneration() == one.metadata().generation())
            .map(BackupResource.Restore::status);
    String detail = status.map(BackupStatus::detail).orElse("");
    if (status.filter(one -> one.phase() == BackupPhase.FAILED).isPresent()) {
      return new BootstrapState(
          Stage.FAILED,
          "BootstrapFailed",
          name + " has failed" + detail,
          List.of(
              new LastResort(
                  "keep the present data",
                  "kubectl annotate aerospikecluster %s -n %s %s=%s"
                      .formatted(
                          cluster.key().name(),
                          cluster.key().namespace(),
                          SKIP,
                          cluster.uid().text()),
                  "the cluster becomes Ready without the records that were not restored")));
    }
    // The restore is still retried. It is reported as failed anyway, because the cluster has no
    // data and the user most likely has to act.
    if (status.filter(one -> one.attempts().breaker().opening().isPresent()).isPresent()) {
      return new BootstrapState(
          Stage.FAILED, "BootstrapFailed", name + " keeps failing and is being retried" + detail);
    }
    return new BootstrapState(
        Stage.RESTORING,
        "Restoring",
        "Waiting for " + name + " to restore from " + settings.url() + detail);
  }

  private static BootstrapState ended(String reason, String message) {
    return new BootstrapState(Stage.ENDED, reason, message);
  }
}
