package io.acko.domain.policy.lifecycle;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.BootstrapSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.BackupPhase;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Restores a backup into a new cluster that has {@code spec.bootstrap}. The policy creates an
 * AerospikeRestore, and keeps it up to date until this bootstrap has ended.
 *
 * <p>The policy never waits for the restore, so a failing restore does not delay the repair of
 * pods. A completed AerospikeRestore is kept for reference. An unfinished one is deleted when it is
 * no longer needed, because it could otherwise still write records.
 */
public final class BootstrapPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    Optional<BackupResource.Restore> restore = BootstrapState.restore(context.observed());
    if (restore
        .filter(one -> one.metadata().deleting() || one.status().phase() == BackupPhase.COMPLETED)
        .isPresent()) {
      return new PolicyResult.InSync();
    }
    boolean needed =
        BootstrapState.of(context.observed()).filter(one -> !one.hasEnded()).isPresent();
    return PolicyResult.of(
        needed
            ? apply(context, context.spec().bootstrap().orElseThrow(), restore)
            : restore.stream().map(one -> delete(context, one.metadata())).toList());
  }

  private static List<WriteStep> apply(
      ReconcileContext context,
      BootstrapSettings settings,
      Optional<BackupResource.Restore> restore) {
    SortedMap<String, String> labels = context.names().labels();
    labels.put(ObjectNames.CLUSTER_UID_LABEL, context.resource().uid().text());
    boolean mayStartEmpty =
        restore.map(one -> one.spec().allowNoBackup()).orElseGet(() -> !mayHaveRecords(context));
    Manifest manifest =
        Manifest.owned(
            context.resource(),
            context.names().bootstrapRestore(),
            labels,
            JsonObject.EMPTY,
            JsonObject.of(
                "spec", settings.restoreSpec(context.resource().key().name(), mayStartEmpty)));
    if (restore.isEmpty()) {
      // If an unrelated AerospikeRestore already has this name, the write would fail, and the
      // circuit breaker would count the failure. The write is therefore skipped, and a status
      // condition reports the collision.
      return BootstrapState.restoreWithItsName(context.observed()).isPresent()
          ? List.of()
          : context.apply(manifest);
    }
    if (!settings.hasSourceOf(restore.get().spec())) {
      // The source of an AerospikeRestore is immutable, so the restore is deleted. The next
      // reconcile creates it with the new source.
      return List.of(delete(context, restore.get().metadata()));
    }
    return restore.get().spec().job().equals(BackupJobSettings.read(settings.job()))
        ? List.of()
        : List.of(new WriteStep.Apply(manifest, Optional.of(restore.get().metadata().uid())));
  }

  /**
   * Returns whether the cluster may already have records. They could come from an interrupted
   * restore, and be incomplete. If the next restore finds no backup, it must then fail instead of
   * treating the cluster as new and empty.
   */
  private static boolean mayHaveRecords(ReconcileContext context) {
    ObservedCluster observed = context.observed();
    return observed.pods().stream()
        .anyMatch(
            pod ->
                observed
                    .node(pod.name())
                    .flatMap(AerospikeNodeInfo::namespaces)
                    .known()
                    .map(all -> all.values().stream().anyMatch(one -> !one.objects().is(0L)))
                    .orElseGet(context::hasEverFormed));
  }

  private static WriteStep delete(ReconcileContext context, BackupMetadata restore) {
    return new WriteStep.Delete(
        context.names().bootstrapRestore(),
        new WritePrecondition(restore.uid(), restore.version()),
        "the bootstrap was changed, skipped or removed");
  }
}
