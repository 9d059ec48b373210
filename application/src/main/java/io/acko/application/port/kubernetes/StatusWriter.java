package io.acko.application.port.kubernetes;

import io.acko.domain.api.Provisional;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;

/** Writes the status of a cluster through the status subresource. */
@Provisional
public interface StatusWriter {

  /**
   * Replaces the status if the resource still has the given version.
   *
   * @param version the resource version after this reconcile's own writes
   * @return {@link StepOutcome.Unchanged} if the stored status was already equal
   */
  StepOutcome update(ClusterResource resource, ResourceVersion version, ClusterStatus status);
}
