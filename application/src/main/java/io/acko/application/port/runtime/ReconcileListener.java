package io.acko.application.port.runtime;

import io.acko.domain.api.Provisional;
import io.acko.domain.api.PublicApi;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Receives the result of each reconcile, for logs, metrics and traces. */
@PublicApi
public interface ReconcileListener {

  /** Called after each reconcile. Must not throw. */
  void onReconciled(ReconcileReport report);

  /** Called when a cluster was deleted, to release its state. */
  void onRemoved(ClusterKey key);

  /**
   * What one reconcile did.
   *
   * @param decision empty if the reconcile ended before planning
   * @param steps the executed steps with their outcomes
   * @param result empty if the reconcile ended before its outcomes were evaluated
   * @param statusOutcome the outcome of the status write, if there was one
   * @param earlyEndReason why the reconcile ended early, or an empty string
   * @param calls the port calls, in order
   */
  @PublicApi(only = {"key", "took", "earlyEndReason", "isInternalError"})
  @Provisional(only = {"decision", "steps", "statusOutcome"})
  record ReconcileReport(
      ClusterKey key,
      Optional<ReconcileDecision> decision,
      List<StepRun> steps,
      Optional<ReconcileResult> result,
      Optional<StepOutcome> statusOutcome,
      String earlyEndReason,
      Duration took,
      List<CallTime> calls) {
    /** The prefix of {@link #earlyEndReason} after an unexpected exception in the operator. */
    public static final String INTERNAL_ERROR = "internal operator error: ";

    public ReconcileReport {
      steps = List.copyOf(steps);
      calls = List.copyOf(calls);
    }

    /** Returns whether the reconcile ended with an unexpected exception. */
    public boolean isInternalError() {
      return earlyEndReason.startsWith(INTERNAL_ERROR);
    }

    /** A step and its outcome. */
    @Provisional
    public record StepRun(WriteStep step, StepOutcome outcome) {}

    /** The start and end time of one port call. */
    public record CallTime(CallType type, Instant start, Instant end) {}

    /** The type of a port call. */
    public enum CallType {
      /** Reads the informer caches. */
      OBSERVE,
      /** Reads the state of the Aerospike nodes. */
      READ_NODES,
      /** Reads the runtime configuration of the Aerospike nodes. */
      READ_CONFIG,

      /** Runs the server-side dry run. */
      DRY_RUN,
      /** Compares cached and live resource versions. */
      VERIFY_VERSIONS,
      /** Executes a step. These calls are in the same order as the report's steps. */
      STEP,
      /** Records an Event. */
      RECORD_EVENT,
      /** Updates the status. */
      UPDATE_STATUS
    }
  }
}
