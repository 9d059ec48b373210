package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The input from which a status is computed.
 *
 * @param changedObjects whether the reconcile changed objects, which makes the observation outdated
 * @param removedPod whether the reconcile evicted or deleted a pod to restart it
 * @param failure what has kept this reconcile from applying the spec, if it has tried
 * @param protectionFailure the failure of a write that lets pods start or keeps drains safe, such
 *     as a PDB update
 * @param breaker the circuit breaker after the reconcile
 * @param warnings the validation warnings for the spec
 * @param retries the writes that are backing off
 * @param pdbClosing whether admission accepts a PDB that blocks evictions, as far as this reconcile
 *     has tested it
 */
public record StatusInput(
    StatusFacts facts,
    ReconcileMode mode,
    boolean changedObjects,
    boolean removedPod,
    Optional<Problem> protectionFailure,
    Optional<Failure> failure,
    CircuitBreaker breaker,
    List<ValidationFinding> warnings,
    WriteRetries retries,
    ComputationCache cache,
    PdbClosing pdbClosing) {
  public StatusInput {
    warnings = List.copyOf(warnings);
  }

  /** Returns the state observed before the steps ran, with the current spec. */
  ObservedCluster observed() {
    return facts.ofCurrentSpec().observed();
  }

  /** Returns whether the current spec is in effect, and not the last valid spec. */
  boolean specAccepted() {
    return facts.specAccepted();
  }

  /** Returns the operator state to persist. */
  PersistedOperatorState operatorState() {
    return facts.inEffect().operatorState();
  }

  Instant now() {
    return facts.inEffect().now();
  }

  /** Returns the stored status. */
  ClusterStatus before() {
    return observed().status();
  }

  /**
   * Returns the first reason why the operator must wait before it can apply the spec or delete the
   * cluster.
   */
  Optional<Problem> firstWait() {
    List<WaitReason> waits =
        switch (mode) {
          case ReconcileMode.Active active -> active.waits();
          case ReconcileMode.Deleting deleting -> deleting.waits();
          case ReconcileMode.Paused _, ReconcileMode.BreakerBlocked _, ReconcileMode.Invalid _ ->
              List.of();
        };
    return waits.stream().findFirst().map(WaitReason::problem);
  }

  /** Returns the write that should protect or restore pods, but has failed or is backing off. */
  Optional<Problem> protectionProblem() {
    return protectionFailure.or(
        () ->
            retries
                .protectionProblem()
                .map(write -> new Problem(Reason.PROTECTION_DEGRADED, write.message())));
  }

  Optional<BootstrapState> unfinishedBootstrap() {
    return BootstrapState.of(inEffect()).filter(state -> !state.hasEnded());
  }

  /** Returns the observation with the spec that is in effect. */
  ObservedCluster inEffect() {
    return facts.inEffect().observed();
  }
}
