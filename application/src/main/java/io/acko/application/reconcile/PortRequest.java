package io.acko.application.reconcile;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.Question;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.Step;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.state.dynamicconfig.GetConfigQuery;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;

/**
 * What a pass asks of the world next.
 *
 * <p>A pass is a loop of {@code next() -> call -> feed(answer)} and not a blocking method, so that
 * a simulator can let the world move, or the process die, between any two calls.
 */
public sealed interface PortRequest {

  /** The call that runs a step. */
  static PortRequest of(ClusterResource owner, Step step) {
    return switch (step) {
      case Step.OnObject write -> new Write(owner, write);
      case Step.SendInfoCommands instruct -> new Instruct(instruct, ReconcileTimeouts.NODE_REQUEST);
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

  /** See the cluster; answered by {@link PortResponse.Sighted}. */
  record Observe() implements PortRequest {}

  /** Ask the servers; answered by {@link PortResponse.Probed}. */
  record Probe(List<AerospikeEndpoint> nodes, Duration within) implements PortRequest {}

  /** Read settings of servers; answered by {@link PortResponse.Consulted}. */
  record Consult(GetConfigQuery inquiry, Duration within) implements PortRequest {}

  /**
   * Ask what of it would be refused, without any effect; answered by {@link
   * PortResponse.Rehearsed}.
   */
  record Rehearse(ClusterResource owner, List<Step.Apply> steps) implements PortRequest {}

  /**
   * Read past all caches what a disruption rests on; answered by {@link PortResponse.Rechecked}.
   */
  record Recheck(ObservedResourceVersions seen) implements PortRequest {}

  /** Run a step against the API server; answered by {@link PortResponse.Ran}. */
  record Write(ClusterResource owner, Step.OnObject step) implements PortRequest {}

  /** Give orders to servers; answered by {@link PortResponse.Ran}. */
  record Instruct(Step.SendInfoCommands step, Duration within) implements PortRequest {}

  /** Tell a notice; answered by {@link PortResponse.Told}. */
  record Tell(ClusterResource about, ClusterEvent notice) implements PortRequest {}

  /** Write the status; answered by {@link PortResponse.Ran}. */
  record Publish(ClusterResource resource, ResourceVersion version, ClusterStatus status)
      implements PortRequest {}

  /** The pass is over. */
  record Finish(Requeue requeue, ReconcileReport report) implements PortRequest {}
}
