package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.breaker.Open;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.spec.ClusterKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** One sentence of advice for each reason to stop, and the command that forces a trial. */
final class RemediationHints {
  private RemediationHints() {}

  /** Returns the message for an open circuit breaker: cause, remedy and how to retry. */
  static String breakerOpen(
      String failure, FailureReason reason, Instant nextTrial, ClusterKey key) {
    return failure
        + ". Automatic retries have stopped. "
        + on(reason)
        + " Next trial at "
        + nextTrial.truncatedTo(ChronoUnit.SECONDS)
        + "; to try now: "
        + force(key);
  }

  static String breakerOpen(Open open, ClusterKey key) {
    return breakerOpen(open.message(), open.reason(), open.nextTrial(), key);
  }

  static String on(FailureReason reason) {
    return switch (reason) {
      case INVALID_SPEC -> "Correct the spec; the operator tries again at once.";
      case REFUSED_BY_API_SERVER ->
          "The API server refuses what the spec asks for; change the named field back or recreate"
              + " the cluster.";
      case CONFLICTING_OWNER ->
          "Another object or manager holds what the cluster needs; remove or rename it.";
      case FORBIDDEN, UNAUTHORIZED -> "Give the operator the permission that is named.";
      case QUOTA_EXCEEDED -> "Raise the namespace's quota or shrink the request.";
      case THROTTLED -> "The API server asks for patience; look for what floods it.";
      case NOT_FOUND -> "Create what is missing.";
      case WEBHOOK_DENIED -> "A policy of the Kubernetes cluster denies it; ask its owner.";
      case WEBHOOK_UNAVAILABLE -> "Repair the admission webhook that is named.";
      case API_SERVER_ERROR, TIMEOUT, UNREACHABLE -> "Look at the API server's health.";
      case DATABASE_SILENT -> "Look at the database servers' logs.";
      case UNEXPECTED -> "Look at the operator's log.";
    };
  }

  /** The command that forces a trial now. */
  static String force(ClusterKey key) {
    return "kubectl annotate asc "
        + key.name()
        + " -n "
        + key.namespace()
        + " "
        + ForceRetryAnnotation.ANNOTATION
        + "=true";
  }
}
