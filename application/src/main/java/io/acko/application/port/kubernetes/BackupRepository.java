package io.acko.application.port.kubernetes;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupSpec;
import java.util.List;
import java.util.Map;

/**
 * Reads and writes backups, restores and schedules. No method retries or throws. A write returns
 * {@link StepOutcome.Conflict} if its precondition fails.
 */
@Provisional
public interface BackupRepository {

  /** Returns a resource from a cache. The result is unknown while the cache is not synced. */
  ReadResult<BackupResource> read(BackupKey key);

  /** Returns the cached backups, restores and schedules of a Kubernetes namespace. */
  Reading<List<BackupResource>> list(String namespace);

  /** Replaces the status if the resource still has its UID and resource version. */
  StepOutcome updateStatus(BackupResource resource);

  /** Sets an annotation if the resource still has its UID and resource version. */
  StepOutcome annotate(BackupMetadata resource, String name, String value);

  /** Removes the force-reconcile annotations if they still have the values that were read. */
  StepOutcome removeRetryTokens(BackupMetadata resource);

  /** Creates an AerospikeBackup without an owner. Returns a conflict if the name is taken. */
  StepOutcome createBackup(BackupKey key, Map<String, String> labels, BackupSpec spec);

  /** Deletes an AerospikeBackup if it still has its UID and resource version. */
  StepOutcome deleteBackup(BackupMetadata backup);

  /** Records an event, unless one with the same deduplication key exists. */
  void record(BackupMetadata about, ClusterEvent event);
}
