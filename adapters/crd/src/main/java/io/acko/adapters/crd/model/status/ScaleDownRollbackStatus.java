package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.ScaleDownRollback;

/** A scale-down that was rolled back. It is not retried until the spec changes. */
record ScaleDownRollbackStatus(
    @JsonPropertyDescription("StatefulSet that gets its pod back.") String statefulSet,
    @JsonPropertyDescription("Pods it is to have again.") int replicas,
    @JsonPropertyDescription("Which records were missing.") String missingRecords,
    @JsonPropertyDescription("Generation of the spec that asked for the removal.")
        long generation) {

  static ScaleDownRollbackStatus of(ScaleDownRollback rollback) {
    return new ScaleDownRollbackStatus(
        rollback.statefulSet(), rollback.replicas(), rollback.missing(), rollback.generation());
  }

  ScaleDownRollback toDomain() {
    return new ScaleDownRollback(statefulSet, replicas, missingRecords, generation);
  }
}
