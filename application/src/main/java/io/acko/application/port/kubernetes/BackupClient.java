package io.acko.application.port.kubernetes;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import java.util.List;

/**
 * Creates and reads backups, restores and schedules on behalf of a user, without a cache. No method
 * throws.
 */
public interface BackupClient {

  /** Creates a resource. Returns {@link StepOutcome.Conflict} if the name is taken. */
  StepOutcome create(BackupKey key, JsonObject spec);

  /** Returns the complete resource. */
  ReadResult<JsonObject> stored(BackupKey key);

  /**
   * Returns the complete resources of this kind that refer to the cluster. The list is empty if the
   * CRD of this kind is not installed.
   */
  Reading<List<JsonObject>> list(BackupKind kind, ClusterKey cluster);
}
