package io.acko.adapters.simulation.oracle;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RetryOutcome;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks what {@code acko force-reconcile} promises:
 *
 * <ul>
 *   <li>The operator really tries again. It sends a rejected value again before it reports another
 *       failure, and it no longer refuses a restart or a scale-down because the last one failed.
 *   <li>The status reports a success only if no write has failed, and no server still rejects a
 *       value of the spec.
 * </ul>
 */
public final class ForcedRetryOracle implements Oracle {
  private final OracleViolations violations;

  /** The generation of the spec that the other fields describe. */
  private long generation;

  /** The commands that a server has rejected, until it accepts them. */
  private Optional<WriteStep> rejected = Optional.empty();

  private boolean awaitsOutcome;
  private boolean mustSendAgain;

  public ForcedRetryOracle(OracleViolations violations) {
    this.violations = violations;
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    ReconcileReport report = end.report();
    if (report.decision().isEmpty() || report.result().isEmpty()) {
      return;
    }
    ObservedCluster observed = report.decision().get().observed();
    if (observed.resource().generation() != generation) {
      generation = observed.resource().generation();
      rejected = Optional.empty();
      awaitsOutcome = false;
    }
    Optional<ClusterStatus> written =
        report
            .result()
            .get()
            .status()
            .filter(_ -> report.statusOutcome().stream().allMatch(StepOutcome::succeeded));
    if (written.isPresent() && !report.result().get().usedTokens().isEmpty()) {
      begin(observed, written.get());
    }
    report.steps().forEach(run -> track(run.step(), run.outcome()));
    // A value cannot be sent to a server that is down.
    mustSendAgain &= isUp(observed);
    if (awaitsOutcome && written.isPresent()) {
      checkOutcome(written.get(), report);
    }
  }

  private void begin(ObservedCluster observed, ClusterStatus status) {
    awaitsOutcome = true;
    mustSendAgain =
        rejected.isPresent() && observed.status().breaker().state() instanceof BreakerOpenState;
    if (!isUp(observed) || !observed.storedState().journal().active().isEmpty()) {
      return;
    }
    Stream.of(Reason.RESTART_INEFFECTIVE, Reason.SCALE_DOWN_ROLLED_BACK)
        .filter(
            reason ->
                observed.status().problem(reason).isPresent() && status.problem(reason).isPresent())
        .forEach(
            reason ->
                violations.reportBlocking(this, "a forced retry did not end " + reason.text()));
  }

  private static boolean isUp(ObservedCluster observed) {
    return observed.pods().stream()
            .filter(pod -> pod.isServerReady())
            .filter(pod -> observed.node(pod.name()).known().isPresent())
            .count()
        >= Math.max(observed.pods().size(), observed.spec().size());
  }

  private void track(WriteStep step, StepOutcome outcome) {
    if (outcome instanceof StepOutcome.Deferred answer && answer.rejected()) {
      rejected = Optional.of(step);
      mustSendAgain = false;
    } else if (outcome.succeeded()) {
      rejected = rejected.filter(earlier -> !earlier.equals(step));
    }
  }

  private void checkOutcome(ClusterStatus status, ReconcileReport report) {
    RetryOutcome outcome = RetryOutcome.of(status);
    awaitsOutcome = outcome instanceof RetryOutcome.Pending;
    boolean hasFailed =
        rejected.isPresent()
            || report.steps().stream()
                .anyMatch(
                    run ->
                        !run.step().isBestEffort() && run.outcome().countedFailure().isPresent());
    if (outcome instanceof RetryOutcome.Succeeded && hasFailed) {
      violations.reportNonBlocking(this, "a forced retry has failed, but counts as a success");
    }
    boolean isRejectedAgain =
        status
            .breaker()
            .opening()
            .filter(open -> open.reason() == FailureReason.REJECTED_BY_AEROSPIKE)
            .isPresent();
    if (isRejectedAgain && mustSendAgain) {
      violations.reportBlocking(this, "a forced retry has failed without sending the value again");
    }
  }
}
