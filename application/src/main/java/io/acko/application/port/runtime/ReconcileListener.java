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

/** Keeps account of passes, for logs and metrics. */
public interface ReconcileListener {

  /** A pass ended. Never throws. */
  void passed(ReconcileReport report);

  /** A cluster is gone; nothing about it is to be kept. */
  void forgotten(ClusterKey key);

  /**
   * What one pass did.
   *
   * @param decision absent when nothing could be decided
   * @param steps the steps that were run with what became of each
   * @param settlement absent when nothing was decided
   * @param calls what was asked of the world, in its order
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

    /** How long the world took for an answer. */
    public record CallTime(Question question, Instant asked, Instant answered) {}

    /** What a call was about. */
    public enum Question {
      /** What the caches have of the cluster. */
      OBSERVE,
      /** How the servers are. */
      PROBE,
      /** Which settings the servers have. */
      CONSULT,

      /** Whether the API server would take the objects. */
      REHEARSE,
      /** Whether the view is the latest. */
      RECHECK,
      /** A step; the first is the first of the report's steps, and so on. */
      STEP,
      /** An event. */
      TELL,
      /** The status. */
      PUBLISH
    }
  }
}
