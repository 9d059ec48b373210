package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.ScaleDownRollback;

/** A scale-down that was rolled back. It is not retried until the spec changes. */
record ScaleDownRollbackStatus(
    @JsonPropertyDescription("Name of the StatefulSet that is scaled up again.") String statefulSet,
    @JsonPropertyDescription("Number of replicas to restore.") int replicas,
    @JsonPropertyDescription("Description of the missing records.") String missingRecords,
    @JsonPropertyDescription("The metadata.generation that requested the scale-down.")
        long generation) {

  static ScaleDownRollbackStatus of(ScaleDownRollback rollback) {
    return new ScaleDownRollbackStatus(
        rollback.statefulSet(), rollback.replicas(), rollback.missing(), rollback.generation());
  }

  ScaleDownRollback toDomain() {
    return new ScaleDownRollback(statefulSet, replicas, missingRecords, generation);
  }
}
