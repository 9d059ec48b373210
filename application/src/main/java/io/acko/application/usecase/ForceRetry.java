package io.acko.application.usecase;

import io.acko.application.port.kubernetes.ClusterAnnotator;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;

/**
 * The use case: asks for one trial now, through the resource itself, so that whoever leads sees it.
 */
public final class ForceRetry {
  private final ClusterAnnotator annotator;

  public ForceRetry(ClusterAnnotator annotator) {
    this.annotator = annotator;
  }

  public StepOutcome force(ClusterKey key) {
    return annotator.annotate(
        key, new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true"));
  }
}
