package io.acko.application.port.kubernetes;

import io.acko.domain.api.Provisional;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;

/** Sets the force-reconcile annotation on behalf of a user. */
@Provisional
public interface ForceRetryRequester {

  /** Annotates the resource as {@code kubectl annotate} would. */
  StepOutcome annotate(ClusterKey key, ForceRetryAnnotation token);
}
