package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.ClusterKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Builds the message of an open circuit breaker, with the advice of its failure reason. */
public final class RemediationHints {
  private RemediationHints() {}

  /** Returns the message for an open circuit breaker: cause, remedy and how to retry. */
  static String breakerOpen(
      String failure, FailureReason reason, Instant nextTrial, ClusterKey key) {
    return withRemedy(failure, reason)
        + " Retries are suspended until "
        + (reason.kind() == FailureKind.PERMANENT ? "the spec changes, or until " : "")
        + nextTrial.truncatedTo(ChronoUnit.SECONDS)
        + "; to retry now, run: "
        + forceCommand(key);
  }

  static String breakerOpen(BreakerOpenState open, ClusterKey key) {
    return breakerOpen(open.message(), open.reason(), open.nextTrial(), key);
  }

  /**
   * Returns the message of a cluster's failure and its remedy, as sentences. The message of a
   * permanent failure includes the remedy already: see {@link RejectedSpec}.
   */
  public static String withRemedy(String failure, FailureReason reason) {
    return failure + (reason.kind() == FailureKind.PERMANENT ? "." : ". " + forCluster(reason));
  }

  /**
   * Returns the reason of the last failure; empty if failures of several reasons are being retried.
   */
  public static Optional<FailureReason> lastReason(CircuitBreaker breaker) {
    if (breaker.state() instanceof BreakerClosedState closed
        && closed.reportedReasons().size() == 1) {
      return Optional.of(closed.reportedReasons().getFirst());
    }
    return breaker.opening().map(BreakerOpenState::reason);
  }

  private static String sentence(String clause) {
    return Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
  }

  /** Returns {@link FailureReason#clusterAdvice} as a sentence. */
  public static String forCluster(FailureReason reason) {
    return sentence(reason.clusterAdvice().text());
  }

  /** Returns the advice for a failed Job that uses this backup store, as a sentence. */
  public static String forJob(FailureReason reason, Optional<BackupDestination> store) {
    return sentence(StoreAdvice.of(reason, store));
  }

  /** Returns the command that forces a reconcile. */
  private static String forceCommand(ClusterKey key) {
    return "kubectl annotate asc "
        + key.name()
        + " -n "
        + key.namespace()
        + " "
        + ForceRetryAnnotation.ANNOTATION
        + "=true";
  }
}
