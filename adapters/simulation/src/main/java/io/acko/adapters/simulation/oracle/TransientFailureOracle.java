package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.operator.OperatorClock;
import io.acko.application.port.kubernetes.LiveVersionReader.Failed;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectRef;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks how the circuit breaker handles transient failures:
 *
 * <ul>
 *   <li>Retries back off exponentially, by default from 1 s to 5 min with 10% jitter.
 *   <li>The breaker opens at the failure threshold, unless independent work is unfinished.
 *   <li>The trials of an open breaker are one maximum backoff apart.
 *   <li>Only failures are counted. A response with Retry-After and a failed write of a monitoring
 *       object do not count.
 * </ul>
 *
 * <p>For a delayed write from a former leader, only the count is checked.
 */
public final class TransientFailureOracle implements Oracle {
  /** The default of {@code circuitBreaker.failureThreshold}. */
  private static final int LIMIT = 10;

  private static final double JITTER = 0.1;

  private final OperatorClock clock;
  private final OracleViolations violations;
  private final ReconcileObservations views;

  /** How often the operator's clock had been changed when the current reconcile began. */
  private final Map<ClusterKey, Integer> settings = new TreeMap<>();

  private final Map<ClusterKey, Instant> began = new TreeMap<>();

  /** The clusters whose current reconcile had a failure that the breaker may count. */
  private final Set<ClusterKey> failing = new TreeSet<>();

  /** The objects that this reconcile has changed. If a response was lost, no retry is needed. */
  private final Set<String> stored = new TreeSet<>();

  /** Active while the current write is a delayed write from a former leader. */
  private final DelayedWriteDetector delayedWrite;

  /** The objects whose failed write the breaker counted last, and that are still not written. */
  private final Map<ClusterKey, List<ObjectRef>> countedWrites = new TreeMap<>();

  /**
   * When the backoff for {@link #countedWrites} ends. The oracle keeps this time itself, because
   * the stored status shows a different time if the status write failed.
   */
  private final Map<ClusterKey, Instant> countedUntil = new TreeMap<>();

  /**
   * The clusters whose breaker stayed closed in this reconcile, although the count has reached the
   * failure threshold. This is allowed only if other work is unfinished, which is checked when the
   * reconcile ends.
   */
  private final Set<ClusterKey> pastThreshold = new TreeSet<>();

  public TransientFailureOracle(
      OperatorClock clock,
      DelayedWriteDetector delayedWrite,
      ReconcileObservations views,
      OracleViolations violations) {
    this.clock = clock;
    this.delayedWrite = delayedWrite;
    this.views = views;
    this.violations = violations;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    began.put(key, clock.now());
    settings.put(key, clock.changeCount());
    failing.remove(key);
    stored.clear();
    pastThreshold.remove(key);
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    boolean stepFailed =
        isStep(call)
            && !isMonitoring(call)
            && response instanceof IoResponse.Executed(StepOutcome outcome)
            && outcome.countedFailure().isPresent();
    boolean readFailed =
        response instanceof IoResponse.VersionsRead(Failed(var why)) && why.retryAfter().isEmpty();
    boolean rejected =
        response instanceof IoResponse.DryRunCompleted(var rejections)
            && rejections.stream().anyMatch(one -> one.failure().kind() == FailureKind.PERMANENT);
    if (stepFailed || readFailed || rejected) {
      failing.add(key);
    }
  }

  static boolean isMonitoring(IoRequest call) {
    return call instanceof IoRequest.Write(var owner, var step)
        && (step.target().kind().isUnwatched()
            || step.target().equals(owner.names().metricsService()));
  }

  private static boolean isStep(IoRequest call) {
    return switch (call) {
      case IoRequest.Write _, IoRequest.SendCommands _ -> true;
      case IoRequest.Observe _,
          IoRequest.ReadNodes _,
          IoRequest.ReadAgents _,
          IoRequest.UpdateStatus _,
          IoRequest.RecordEvent _ ->
          false;
      case IoRequest.ReadConfig _,
          IoRequest.DryRunApply _,
          IoRequest.CheckSuccessors _,
          IoRequest.ReadSchedulingRoom _,
          IoRequest.VerifyVersions _ ->
          false;
    };
  }

  @Override
  public void changed(StoreChange change) {
    if (change.by() == StoreWriter.OPERATOR) {
      stored.add(change.key().kind() + "/" + change.key().name());
    }
    if (change.isOf(Kinds.CLUSTER)
        && change.by() == StoreWriter.OPERATOR
        && change.kind() == StoreChange.Kind.MODIFIED) {
      CircuitBreaker before = change.before().clusterStatus().breaker();
      CircuitBreaker after = change.after().clusterStatus().breaker();
      if (before.state() instanceof BreakerClosedState from && !before.equals(after)) {
        // A forced retry starts the count again.
        boolean forced =
            change.before().annotation(ForceRetryAnnotation.ANNOTATION).isPresent()
                && after.state() instanceof BreakerOpenState open
                && open.failures() == 1;
        boolean same = before.input().equals(after.input()) && !forced;
        moved(change, same ? from.failures() : 0, after);
      }
      if (after.state() instanceof BreakerOpenState open
          && open.cause() == BreakerOpenCause.CONSECUTIVE_FAILURES
          && open.failures() != before.state().failures()
          && clock.changeCount() == 0) {
        checkNextTrial(before, after, BreakerLimits.maxBackoff(change.after().spec()));
      }
    }
  }

  /**
   * Checks the time of the next trial. A trial that is too late delays the recovery. A trial that
   * is too early adds load to a failing API server.
   */
  private void checkNextTrial(CircuitBreaker before, CircuitBreaker after, Duration maxBackoff) {
    Instant trial = after.opening().orElseThrow().nextTrial();
    Instant latest = clock.now().plus(maxBackoff);
    check(!trial.isAfter(latest), "next trial at " + trial + ", expected by " + latest);
    Optional<BreakerOpenState> former = before.opening();
    if (former.isEmpty()
        || former.get().cause() != BreakerOpenCause.CONSECUTIVE_FAILURES
        || before.openCount() != after.openCount()
        || !before.input().equals(after.input())) {
      return;
    }
    Instant earliest =
        former.get().nextTrial().plusMillis((long) (maxBackoff.toMillis() * (1 - JITTER)) - 1);
    check(!trial.isBefore(earliest), "next trial at " + trial + ", expected from " + earliest);
  }

  /**
   * Checks a status write that changes a closed breaker. {@code failures} is the count before the
   * write, or 0 if the count has started again.
   */
  private void moved(StoreChange change, int failures, CircuitBreaker after) {
    int limit =
        change
            .after()
            .spec()
            .at("circuitBreaker", "failureThreshold")
            .flatMap(JsonValue::asInteger)
            .orElse(LIMIT);
    switch (after.state()) {
      case BreakerClosedState to when to.failures() > failures ->
          counted(change, failures, to, limit);
      case BreakerOpenState open when open.cause() == BreakerOpenCause.CONSECUTIVE_FAILURES ->
          check(
              open.failures() >= limit && failures == open.failures() - 1,
              "opened after "
                  + open.failures()
                  + " failures, "
                  + failures
                  + " in the previous status");
      case BreakerClosedState _, BreakerOpenState _, BreakerHalfOpenState _ -> {}
    }
  }

  /**
   * Checks a failure that leaves the breaker closed. The count must rise by one, and the next
   * attempt must be scheduled after the expected backoff.
   */
  private void counted(StoreChange change, int failures, BreakerClosedState to, int limit) {
    check(to.failures() == failures + 1, "counted " + failures + ", then " + to.failures());
    ClusterKey key = new ClusterKey(change.key().namespace(), change.key().name());
    if (to.failures() >= limit && !delayedWrite.isActive()) {
      pastThreshold.add(key);
    }
    Instant next = to.nextAttempt().orElse(Instant.MIN);
    long nominal = nominal(to.failures(), change.after().spec()).toMillis();
    Instant earliest =
        began.getOrDefault(key, Instant.MIN).plusMillis((long) (nominal * (1 - JITTER)));
    Instant latest = clock.now().plusMillis((long) (nominal * (1 + JITTER)) + 1);
    // The times cannot be compared if a former leader sent the write, or if the clock was changed.
    boolean otherTimes =
        delayedWrite.isActive() || settings.getOrDefault(key, -1) != clock.changeCount();

    check(
        otherTimes || (!next.isBefore(earliest) && !next.isAfter(latest)),
        "attempt "
            + (to.failures() + 1)
            + " at "
            + next
            + ", expected between "
            + earliest
            + " and "
            + latest);
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    ReconcileReport report = end.report();
    if (report.decision().isEmpty() || report.result().isEmpty()) {
      return;
    }
    ReconcileDecision decision = report.decision().get();
    ClusterResource resource = decision.observed().resource();
    boolean failed = decision.mode() instanceof ReconcileMode.Invalid || failing.contains(key);
    int before = resource.status().breaker().state().failures();
    check(
        !pastThreshold.contains(key)
            || (decision.mode() instanceof ReconcileMode.Active
                && !decision.plan().unfinishedWork().isEmpty()),
        "closed although " + (before + 1) + " failures were counted and no other work is left");
    List<ObjectRef> backingOff =
        decision.at().isBefore(countedUntil.getOrDefault(key, Instant.MAX))
            ? countedWrites.getOrDefault(key, List.of())
            : List.of();
    // Other work may continue while a failed write backs off. The reconcile counts as a retry only
    // if it repeats such a write, or if the operator tracks no retries of single writes.
    boolean repeated =
        decision.retries().all().isEmpty()
            || decision.plan().planned().stream()
                .anyMatch(
                    one ->
                        one.role() == PlannedStep.Role.REQUIRED
                            && one.step() instanceof WriteStep.Apply
                            && backingOff.contains(one.step().target())
                            && report.steps().stream()
                                .anyMatch(run -> run.step().equals(one.step())));
    // A write that protects the pods does not wait for the backoff. Once it has succeeded, the next
    // write of that object is a new change, and not a retry.
    List<ObjectRef> written =
        report.steps().stream()
            .filter(run -> run.step() instanceof WriteStep.Apply && run.outcome().succeeded())
            .map(run -> run.step().target())
            .toList();
    countedWrites.computeIfPresent(
        key, (_, targets) -> targets.stream().filter(one -> !written.contains(one)).toList());
    if (report
        .result()
        .get()
        .status()
        .filter(status -> !status.breaker().equals(decision.breaker()))
        .isPresent()) {
      countedUntil.put(
          key,
          report.result().get().status().orElseThrow().breaker().state()
                  instanceof BreakerClosedState closed
              ? closed.nextAttempt().orElse(Instant.MAX)
              : Instant.MAX);
      countedWrites.put(
          key,
          report.steps().stream()
              .filter(
                  run ->
                      run.step() instanceof WriteStep.Apply
                          && run.outcome().countedFailure().isPresent())
              .map(run -> run.step().target())
              .filter(target -> !stored.contains(target.kind().kind() + "/" + target.name()))
              .toList());
    }
    report
        .result()
        .get()
        .status()
        .map(status -> status.breaker().state().failures())
        .filter(after -> !failed && after > before)
        .ifPresent(
            after ->
                check(
                    /* holds= */ false,
                    "nothing failed, but the failure count " + before + " became " + after));
    if (repeated
        && decision.mode() instanceof ReconcileMode.Active
        && resource.status().breaker().state() instanceof BreakerClosedState closed
        && !views.hasExit(resource, decision.at())
        && !views.isOfAFormerBuild(resource)) {
      Instant latest = decision.at().plus(BreakerLimits.maxBackoff(resource.spec().document()));
      closed
          .nextAttempt()
          .filter(decision.at()::isBefore)
          // A delay above the maximum backoff must have been written with a wrong clock.
          .filter(due -> !latest.isBefore(due))
          .ifPresent(
              due -> check(/* holds= */ false, "tried at " + decision.at() + " before " + due));
    }
  }

  /** Returns the backoff after this many failures, without jitter. */
  private static Duration nominal(int failures, JsonObject spec) {
    Duration longest = BreakerLimits.maxBackoff(spec);
    Duration wait = BreakerLimits.initialBackoff(spec);
    for (int i = 1; i < failures && wait.compareTo(longest) < 0; i++) {
      wait = wait.multipliedBy(2);
    }
    return wait.compareTo(longest) < 0 ? wait : longest;
  }

  private void check(boolean holds, String otherwise) {
    if (!holds) {
      violations.reportNonBlocking(this, otherwise);
    }
  }
}
