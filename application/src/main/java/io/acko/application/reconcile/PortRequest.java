package io.acko.application.reconcile;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.CallType;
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
      case Step.ApiWrite write -> new Write(owner, write);
      case Step.SendInfoCommands commands ->
          new SendCommands(commands, ReconcileTimeouts.NODE_REQUEST);
    };
  }

  /** Returns the call type for the reconcile report. */
  default CallType callType() {
    return switch (this) {
      case Observe _ -> CallType.OBSERVE;
      case ReadNodes _ -> CallType.READ_NODES;
      case ReadConfig _ -> CallType.READ_CONFIG;
      case DryRunApply _ -> CallType.DRY_RUN;
      case VerifyVersions _ -> CallType.VERIFY_VERSIONS;
      case Write _, SendCommands _ -> CallType.STEP;
      case RecordEvent _ -> CallType.RECORD_EVENT;
      case UpdateStatus _ -> CallType.UPDATE_STATUS;
      case Finish _ -> throw new IllegalStateException("Finish is not a port call");
    };
  }

  /** Reads the informer caches. The response is {@link PortResponse.Observed}. */
  record Observe() implements PortRequest {}

  /** Reads the state of the Aerospike nodes. The response is {@link PortResponse.NodesRead}. */
  record ReadNodes(List<AerospikeEndpoint> nodes, Duration timeout) implements PortRequest {}

  /** Reads the runtime configuration. The response is {@link PortResponse.ConfigRead}. */
  record ReadConfig(GetConfigQuery query, Duration timeout) implements PortRequest {}

  /** Runs a server-side dry run. The response is {@link PortResponse.DryRunCompleted}. */
  record DryRunApply(ClusterResource owner, List<Step.Apply> steps) implements PortRequest {}

  /** Reads resource versions without a cache. The response is {@link PortResponse.VersionsRead}. */
  record VerifyVersions(ObservedResourceVersions seen) implements PortRequest {}

  /** Executes a step against the API server. The response is {@link PortResponse.Executed}. */
  record Write(ClusterResource owner, Step.ApiWrite step) implements PortRequest {}

  /** Sends commands to Aerospike nodes. The response is {@link PortResponse.Executed}. */
  record SendCommands(Step.SendInfoCommands step, Duration timeout) implements PortRequest {}

  /** Records an Event. The response is {@link PortResponse.EventRecorded}. */
  record RecordEvent(ClusterResource about, ClusterEvent event) implements PortRequest {}

  /** Updates the status. The response is {@link PortResponse.Executed}. */
  record UpdateStatus(ClusterResource resource, ResourceVersion version, ClusterStatus status)
      implements PortRequest {}

  /** Ends the reconcile. There is no response. */
  record Finish(Requeue requeue, ReconcileReport report) implements PortRequest {}
}
