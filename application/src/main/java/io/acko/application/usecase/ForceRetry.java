package io.acko.application.usecase;

import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.domain.api.Provisional;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import java.time.Instant;

/**
 * Use case: requests an immediate reconcile despite an open circuit breaker. It sets an annotation,
 * so the request reaches whichever replica is the leader.
 */
@Provisional
public final class ForceRetry {
  private final ForceRetryRequester requester;

  public ForceRetry(ForceRetryRequester requester) {
    this.requester = requester;
  }

  /**
   * Requests a retry. The annotation's value is the current time, so that each request differs.
   * When the operator removes the annotation of an earlier request, it therefore cannot remove the
   * new request by mistake.
   */
  public StepOutcome force(ClusterKey key, Instant now) {
    return requester.annotate(
        key, new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, now.toString()));
  }
}
