package io.acko.application.port.kubernetes;

import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;

/** Puts a user's wish on a cluster resource. */
public interface ClusterAnnotator {

  /** Annotates the resource as {@code kubectl annotate} would. */
  StepOutcome annotate(ClusterKey key, ForceRetryAnnotation token);
}
