package io.acko.application.port.runtime;

import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Receives the result of each reconcile, for logs, metrics and traces. */
public interface ReconcileListener {

  /** Called after each reconcile. Must not throw. */
  void passed(ReconcileReport report);

  /** Called when a cluster was deleted or has left the shard, to release its state. */
  void forgotten(ClusterKey key);

  /**
   * What one reconcile did.
   *
   * @param decision empty if the reconcile ended before planning
   * @param steps the executed steps with their outcomes
   * @param settlement empty if the reconcile ended before its outcomes were evaluated
   * @param published the outcome of the status write, if there was one
   * @param remark why the reconcile ended early, or an empty string
   * @param calls the port calls, in order
   */
  record ReconcileReport(
      ClusterKey key,
      Optional<ReconcileDecision> decision,
      List<StepRun> steps,
      Optional<ReconcileResult> settlement,
      Optional<StepOutcome> published,
      String remark,
      Duration took,
      List<CallTime> calls) {
    public ReconcileReport {
      steps = List.copyOf(steps);
      calls = List.copyOf(calls);
    }

    /** A step and its outcome. */
    public record StepRun(Step step, StepOutcome outcome) {}

    /** The start and end time of one port call. */
    public record CallTime(Question question, Instant asked, Instant answered) {}

    /** The type of a port call. */
    public enum Question {
      /** Reads the informer caches. */
      OBSERVE,
      /** Reads the state of the Aerospike nodes. */
      PROBE,
      /** Reads the runtime configuration of the Aerospike nodes. */
      CONSULT,

      /** Runs the server-side dry run. */
      REHEARSE,
      /** Compares cached and live resource versions. */
      RECHECK,
      /** Executes a step. These calls are in the same order as the report's steps. */
      STEP,
      /** Records an Event. */
      TELL,
      /** Updates the status. */
      PUBLISH
    }
  }
}
