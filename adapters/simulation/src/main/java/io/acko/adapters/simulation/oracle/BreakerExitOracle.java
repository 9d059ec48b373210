package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that an open circuit breaker stops blocking when it should:
 *
 * <ul>
 *   <li>A changed input, a force-reconcile or a due trial takes effect in the reconcile that
 *       observes it.
 *   <li>An operator upgrade takes effect within a minute.
 *   <li>No breaker is open at the end of the run.
 * </ul>
 */
public final class BreakerExitOracle implements Oracle {
  private final SimulationEngine engine;
  private final ObjectStore store;
  private final OracleViolations violations;
  private final ReconcileObservations views;

  /** The breaker states whose status write failed, each with the generation of its spec. */
  private final Map<CircuitBreaker, Long> results =
      new TreeMap<>(Comparator.comparing(CircuitBreaker::toString));

  public BreakerExitOracle(
      SimulationEngine engine,
      ObjectStore store,
      ReconcileObservations views,
      OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.views = views;
    this.violations = violations;
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    ReconcileReport report = end.report();
    report
        .decision()
        .ifPresent(
            decision -> views.of(key).ifPresent(resource -> evaluate(resource, decision, report)));
  }

  private void evaluate(
      ClusterResource stored, ReconcileDecision decision, ReconcileReport report) {
    ClusterResource resource = withUnsavedResult(stored, decision, report);
    if (ReconcileObservations.isOpen(resource)
        && views.isOfAFormerBuild(resource)
        && decision.mode() instanceof ReconcileMode.BreakerBlocked(Instant until)
        && until.isAfter(decision.at().plus(Duration.ofMinutes(1)))) {
      violations.reportNonBlocking(
          this, "the breaker stays open until " + until + " after an upgrade");
    }
    ClusterResource pending = withoutHandled(resource, decision);
    // After an operator upgrade, the retry has a random delay, even if a trial is already due.
    boolean delayed = views.isOfAFormerBuild(resource) && pending.retryToken().isEmpty();
    if (!ReconcileObservations.isOpen(resource)
        || delayed
        || !views.hasExit(pending, decision.at())) {
      return;
    }
    if (decision.mode() instanceof ReconcileMode.BreakerBlocked) {
      violations.reportNonBlocking(
          this, "the breaker blocked a reconcile despite an exit condition, at " + decision.at());
    }
    CircuitBreaker before = resource.status().breaker();
    report
        .result()
        .flatMap(completed -> completed.status())
        .map(ClusterStatus::breaker)
        .filter(
            after ->
                after.state() instanceof BreakerOpenState
                    && after.openCount() <= before.openCount()
                    && after.state().failures() <= before.state().failures())
        .ifPresent(
            _ ->
                violations.reportNonBlocking(
                    this, "the breaker stayed open despite an exit condition"));
  }

  /**
   * Returns the resource with the unsaved breaker state that the reconcile used, if any. A trial
   * counts even if its status write failed.
   */
  private ClusterResource withUnsavedResult(
      ClusterResource stored, ReconcileDecision decision, ReconcileReport report) {
    ClusterStatus used = decision.observed().resource().status();
    Optional<ClusterStatus> unsaved =
        Optional.ofNullable(results.get(used.breaker()))
            .filter(_ -> !used.equals(stored.status()))
            .map(generation -> used.toBuilder().observedGeneration(generation).build());
    if (report.statusOutcome().filter(outcome -> !outcome.succeeded()).isPresent()) {
      report
          .result()
          .flatMap(ReconcileResult::status)
          .ifPresent(status -> results.put(status.breaker(), stored.generation()));
    }
    return unsaved.map(stored::withStatus).orElse(stored);
  }

  /** A handled force-reconcile annotation that is not yet removed does not count again. */
  private static ClusterResource withoutHandled(
      ClusterResource resource, ReconcileDecision decision) {
    ClusterResource rest = resource;
    for (ForceRetryAnnotation token : resource.retryTokens()) {
      if (!decision.observed().resource().retryTokens().contains(token)) {
        rest = rest.withoutAnnotation(token.annotation());
      }
    }
    return rest;
  }

  @Override
  public void ended() {
    store.list(Kinds.CLUSTER).stream()
        .filter(cluster -> cluster.clusterStatus().breaker().state() instanceof BreakerOpenState)
        .forEach(
            cluster ->
                violations.reportBlocking(
                    this,
                    cluster.key()
                        + " still has an open breaker at "
                        + engine.now()
                        + " without a cause"));
  }
}
