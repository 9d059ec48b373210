package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps backups and planned pod stops, such as a rolling restart, from overlapping. A restart waits
 * for a running backup, and a new backup waits for a restart (ADR 0084).
 *
 * <p>These checks only avoid wasted work. A backup that overlaps with a cluster change fails and is
 * repeated.
 */
public final class BackupChecks {
  private BackupChecks() {}

  /** Returns why a new attempt of a backup must wait; empty if the attempt may start. */
  public static Optional<String> reasonToDelayBackup(ClusterResource cluster) {
    return BootstrapState.isUnfinished(cluster)
        ? Optional.of("the cluster's spec.bootstrap has not ended")
        : reasonToDelayJob(cluster);
  }

  /**
   * Returns why a new attempt of a backup or restore must wait, if the operator is about to stop a
   * pod. The attempt also waits if a restart or removal is already waiting for an earlier backup.
   * Otherwise a series of backups could delay that restart or removal forever.
   */
  public static Optional<String> reasonToDelayJob(ClusterResource cluster) {
    boolean waiting = cluster.status().problem(Reason.BACKUP_IN_PROGRESS).isPresent();
    return waiting || cluster.status().operatorState().journal().current().isPresent()
        ? Optional.of("the operator is about to restart or remove a pod")
        : Optional.empty();
  }

  /**
   * Fails while a backup or restore is running. The check is skipped if a namespace is full,
   * because the change that adds room must not wait for a backup.
   */
  static List<String> checkNoneRunning(SafetyContext context) {
    if (context.nodes().stream()
        .flatMap(node -> node.namespaces().known().stream())
        .anyMatch(all -> all.values().stream().anyMatch(ObservedNamespace::isFull))) {
      return List.of();
    }
    return context.observed().kubernetes().backups().stream()
        .filter(one -> !one.metadata().deleting())
        .flatMap(
            one ->
                switch (one) {
                  case BackupResource.Backup(_, var spec, var status) ->
                      running(one, spec.job(), status, context.now());
                  case BackupResource.Restore(_, var spec, var status) ->
                      running(one, spec.job(), status, context.now());
                  case BackupResource.Schedule _ -> Stream.empty();
                })
        .sorted()
        .toList();
  }

  private static Stream<String> running(
      BackupResource resource, BackupJobSettings job, BackupStatus status, Instant now) {
    Instant deadline =
        status
            .startTime()
            .orElse(resource.metadata().created())
            .plus(job.deadline())
            .truncatedTo(ChronoUnit.SECONDS);
    return status.phase() == BackupPhase.RUNNING && now.isBefore(deadline)
        ? Stream.of(
            "%s %s is running, until %s at the latest"
                .formatted(
                    resource.metadata().key().kind().kind(), resource.metadata().name(), deadline))
        : Stream.empty();
  }
}
