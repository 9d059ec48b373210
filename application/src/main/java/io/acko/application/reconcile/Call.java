package io.acko.application.reconcile;

import io.acko.application.port.PassJournal.PassReport;
import io.acko.application.port.PassJournal.PassReport.Question;
import io.acko.domain.cluster.ResourceVersion;
import io.acko.domain.decision.Notice;
import io.acko.domain.decision.Requeue;
import io.acko.domain.decision.Step;
import io.acko.domain.live.SettingsInquiry;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.NodeAddress;
import io.acko.domain.observation.Versions;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;

/**
 * What a pass asks of the world next.
 *
 * <p>A pass is a loop of {@code next() -> call -> feed(answer)} and not a blocking method, so that
 * a simulator can let the world move, or the process die, between any two calls.
 */
public sealed interface Call {

  /** The call that runs a step. */
  static Call of(ClusterResource owner, Step step) {
    return switch (step) {
      case Step.OnObject write -> new Write(owner, write);
      case Step.Instruct instruct -> new Instruct(instruct, ReconcileTimeouts.NODE_REQUEST);
    };
  }

  /** What it is about, for whoever keeps account of passes. */
  default Question question() {
    return switch (this) {
      case Observe _ -> Question.OBSERVE;
      case Probe _ -> Question.PROBE;
      case Consult _ -> Question.CONSULT;
      case Rehearse _ -> Question.REHEARSE;
      case Recheck _ -> Question.RECHECK;
      case Write _, Instruct _ -> Question.STEP;
      case Tell _ -> Question.TELL;
      case Publish _ -> Question.PUBLISH;
      case Finish _ -> throw new IllegalStateException("a finished pass asks nothing");
    };
  }

  /** See the cluster; answered by {@link Answer.Sighted}. */
  record Observe() implements Call {}

  /** Ask the servers; answered by {@link Answer.Probed}. */
  record Probe(List<NodeAddress> nodes, Duration within) implements Call {}

  /** Read settings of servers; answered by {@link Answer.Consulted}. */
  record Consult(SettingsInquiry inquiry, Duration within) implements Call {}

  /** Ask what of it would be refused, without any effect; answered by {@link Answer.Rehearsed}. */
  record Rehearse(ClusterResource owner, List<Step.Apply> steps) implements Call {}

  /** Read past all caches what a disruption rests on; answered by {@link Answer.Rechecked}. */
  record Recheck(Versions seen) implements Call {}

  /** Run a step against the API server; answered by {@link Answer.Ran}. */
  record Write(ClusterResource owner, Step.OnObject step) implements Call {}

  /** Give orders to servers; answered by {@link Answer.Ran}. */
  record Instruct(Step.Instruct step, Duration within) implements Call {}

  /** Tell a notice; answered by {@link Answer.Told}. */
  record Tell(ClusterResource about, Notice notice) implements Call {}

  /** Write the status; answered by {@link Answer.Ran}. */
  record Publish(ClusterResource resource, ResourceVersion version, ClusterStatus status)
      implements Call {}

  /** The pass is over. */
  record Finish(Requeue requeue, PassReport report) implements Call {}
}
