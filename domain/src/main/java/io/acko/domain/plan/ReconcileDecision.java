package io.acko.domain.plan;

import io.acko.domain.api.Provisional;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.Refill;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The result of planning a reconcile, before its steps run.
 *
 * @param observed the state that the plan is based on
 * @param specAccepted whether the observed spec is in effect; otherwise the last valid spec is in
 *     effect
 * @param retries the writes that were backing off when the plan was made
 * @param breaker the circuit breaker after it has decided whether this reconcile may apply the spec
 * @param events the circuit breaker events so far
 * @param stateAlways the state to persist whatever the outcome of the steps
 * @param stateOnSuccess the state to persist if every step succeeds
 * @param warnings the validation warnings for the spec
 * @param pdbClosing whether the API server has accepted, in a dry run, a PDB that allows no pod
 *     evictions. This result is only reported in the status
 */
@Provisional(only = {"observed", "plan", "breaker", "warnings", "at"})
public record ReconcileDecision(
    ObservedCluster observed,
    ReconcileMode mode,
    boolean specAccepted,
    ReconcilePlan plan,
    WriteRetries retries,
    CircuitBreaker breaker,
    List<CircuitBreakerEvent> events,
    PersistedOperatorState stateAlways,
    PersistedOperatorState stateOnSuccess,
    List<ValidationFinding> warnings,
    Instant at,
    PdbClosing pdbClosing) {
  public ReconcileDecision {
    events = List.copyOf(events);
    warnings = List.copyOf(warnings);
  }

  public ReconcileDecision withPdbClosing(PdbClosing result) {
    return with(observed, result);
  }

  /** Returns the decision with a newer answer, on which only the advice in the status depends. */
  public ReconcileDecision withSchedulingRoom(SchedulingRoom room) {
    return with(observed.withSchedulingRoom(room), pdbClosing);
  }

  private ReconcileDecision with(ObservedCluster cluster, PdbClosing result) {
    return new ReconcileDecision(
        cluster,
        mode,
        specAccepted,
        plan,
        retries,
        breaker,
        events,
        stateAlways,
        stateOnSuccess,
        warnings,
        at,
        result);
  }

  /**
   * Returns whether the new state records something that cannot be undone, and so must not be
   * derived from a stale cache.
   */
  public boolean hasIrreversibleState() {
    return cancelsRefill() || abandonsRefill() || reportsNewDataLoss();
  }

  /**
   * Returns whether this reconcile gives up a refill (a restart with emptied storage). The pod then
   * keeps its storage, and deleted records return. A stale cache or a delayed response of a node
   * can lead to that decision wrongly.
   */
  public boolean abandonsRefill() {
    return !isAbandoned(observed.storedState()) && isAbandoned(stateAlways);
  }

  private static boolean isAbandoned(PersistedOperatorState state) {
    return state
        .disruption()
        .refill()
        .filter(one -> one.stage() == Refill.Stage.ABANDONED)
        .isPresent();
  }

  /**
   * Returns whether this reconcile reports a new possible data loss. The report stays for a day, so
   * it must not come from a stale cache that shows pods which were replaced long ago.
   */
  private boolean reportsNewDataLoss() {
    Optional<PossibleDataLoss> stored = observed.storedState().possibleDataLoss();
    return stateAlways
        .possibleDataLoss()
        .filter(loss -> stored.isEmpty() || stored.get().kind() != loss.kind())
        .isPresent();
  }

  /**
   * Returns whether this reconcile cancels a restart with refill. The operator may already have
   * deleted the pod without receiving a response, while a stale cache still shows the pod. If the
   * restart were cancelled then, the replacement pod would keep its storage, and deleted records
   * would reappear.
   */
  private boolean cancelsRefill() {
    return observed.storedState().journal().active().stream()
        .filter(restart -> restart.refill().isPresent())
        .map(restart -> restart.withStage(Disruption.Stage.CANCELLED))
        .anyMatch(stateAlways.journal().cancelled()::contains);
  }
}
