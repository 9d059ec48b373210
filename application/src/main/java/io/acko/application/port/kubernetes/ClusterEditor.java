package io.acko.application.port.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;

/** Changes a cluster resource as its user does. */
public interface ClusterEditor {

  /**
   * Replaces the spec, provided that the resource still has the given UID and version.
   *
   * @return {@link StepOutcome.Conflict} if it has changed since, so that whoever asks can look
   *     again; never throws
   */
  StepOutcome edit(ClusterKey key, WritePrecondition seen, JsonObject spec);
}
