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
 * An I/O operation that a {@link ReconcileRun} needs next.
 *
 * <p>Requests are values, so the simulator can advance time or crash the operator between any two.
 */
public sealed interface PortRequest {

  /** Returns the request that executes a step. */
  static PortRequest of(ClusterResource owner, Step step) {
    return switch (step) {
      case Step.OnObject write -> new Write(owner, write);
      case Step.SendInfoCommands commands -> new Instruct(commands, ReconcileTimeouts.NODE_REQUEST);
    };
  }

  /** Returns the call type for the reconcile report. */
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
      case Finish _ -> throw new IllegalStateException("Finish is not a port call");
    };
  }

  /** Reads the informer caches. The response is {@link PortResponse.Sighted}. */
  record Observe() implements PortRequest {}

  /** Reads the state of the Aerospike nodes. The response is {@link PortResponse.Probed}. */
  record Probe(List<AerospikeEndpoint> nodes, Duration within) implements PortRequest {}

  /** Reads the runtime configuration. The response is {@link PortResponse.Consulted}. */
  record Consult(GetConfigQuery inquiry, Duration within) implements PortRequest {}

  /** Runs a server-side dry run. The response is {@link PortResponse.Rehearsed}. */
  record Rehearse(ClusterResource owner, List<Step.Apply> steps) implements PortRequest {}

  /** Reads resource versions without a cache. The response is {@link PortResponse.Rechecked}. */
  record Recheck(ObservedResourceVersions seen) implements PortRequest {}

  /** Executes a step against the API server. The response is {@link PortResponse.Ran}. */
  record Write(ClusterResource owner, Step.OnObject step) implements PortRequest {}

  /** Sends commands to Aerospike nodes. The response is {@link PortResponse.Ran}. */
  record Instruct(Step.SendInfoCommands step, Duration within) implements PortRequest {}

  /** Records an Event. The response is {@link PortResponse.Told}. */
  record Tell(ClusterResource about, ClusterEvent notice) implements PortRequest {}

  /** Updates the status. The response is {@link PortResponse.Ran}. */
  record Publish(ClusterResource resource, ResourceVersion version, ClusterStatus status)
      implements PortRequest {}

  /** Ends the reconcile. There is no response. */
  record Finish(Requeue requeue, ReconcileReport report) implements PortRequest {}
}
