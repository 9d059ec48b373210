package io.acko.application.port;

import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.decision.Decision;
import io.acko.domain.decision.Settlement;
import io.acko.domain.decision.Step;
import io.acko.domain.decision.StepOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Keeps account of passes, for logs and metrics. */
public interface PassJournal {

  /** A pass ended. Never throws. */
  void passed(PassReport report);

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
  record PassReport(
      ClusterKey key,
      Optional<Decision> decision,
      List<StepRun> steps,
      Optional<Settlement> settlement,
      Optional<StepOutcome> published,
      String remark,
      Duration took,
      List<CallTime> calls) {
    public PassReport {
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
