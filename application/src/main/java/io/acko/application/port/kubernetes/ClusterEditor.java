package io.acko.application.port.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;

/** Edits the spec of an AerospikeCluster on behalf of a user. */
public interface ClusterEditor {

  /**
   * Replaces the spec if the resource still has the given UID and version. Never throws.
   *
   * @return {@link StepOutcome.Conflict} if the resource has changed
   */
  StepOutcome edit(ClusterKey key, WritePrecondition seen, JsonObject spec);
}
