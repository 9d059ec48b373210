package io.acko.application.port;

import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.document.MapValue;

/** Changes a cluster resource as its user does. */
public interface ClusterEditor {

  /**
   * Replaces the spec, provided that the resource still has the given UID and version.
   *
   * @return {@link StepOutcome.Superseded} if it has changed since, so that whoever asks can look
   *     again; never throws
   */
  StepOutcome edit(ClusterKey key, Precondition seen, MapValue spec);
}
