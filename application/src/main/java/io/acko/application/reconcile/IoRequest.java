package io.acko.application.reconcile;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.CallType;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.observation.SuccessorQuery;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.state.dynamicconfig.GetConfigQuery;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;

/**
 * An I/O operation that a {@link ReconcileRun} needs next.
 *
 * <p>Requests are values, so the simulator can advance time or crash the operator between any two
 * requests.
 */
public sealed interface IoRequest {

  /** Returns the request that executes a step. */
  static IoRequest of(ClusterResource owner, WriteStep step) {
    return switch (step) {
      case WriteStep.ApiWrite write -> new Write(owner, write);
      case WriteStep.SendInfoCommands commands ->
          new SendCommands(commands, ReconcileTimeouts.NODE_REQUEST);
    };
  }

  /** Returns the call type for the reconcile report. */
  default CallType callType() {
    return switch (this) {
      case Observe _, ReadSchedulingRoom _ -> CallType.OBSERVE;
      case ReadNodes _, ReadAgents _ -> CallType.READ_NODES;
      case ReadConfig _ -> CallType.READ_CONFIG;
      case DryRunApply _, CheckSuccessors _ -> CallType.DRY_RUN;
      case VerifyVersions _ -> CallType.VERIFY_VERSIONS;
      case Write _, SendCommands _ -> CallType.STEP;
      case RecordEvent _ -> CallType.RECORD_EVENT;
      case UpdateStatus _ -> CallType.UPDATE_STATUS;
    };
  }

  /** Reads the informer caches. The response is {@link IoResponse.Observed}. */
  record Observe() implements IoRequest {}

  /** Reads the state of the Aerospike nodes. The response is {@link IoResponse.NodesRead}. */
  record ReadNodes(List<AerospikeEndpoint> nodes, Duration timeout) implements IoRequest {}

  /** Reads the states of the pods' agents. The response is {@link IoResponse.AgentsRead}. */
  record ReadAgents(List<AerospikeEndpoint> agents, Duration timeout) implements IoRequest {}

  /** Reads the runtime configuration. The response is {@link IoResponse.ConfigRead}. */
  record ReadConfig(GetConfigQuery query, Duration timeout) implements IoRequest {}

  /** Runs a server-side dry run. The response is {@link IoResponse.DryRunCompleted}. */
  record DryRunApply(ClusterResource owner, List<WriteStep.Apply> steps) implements IoRequest {}

  /**
   * Asks whether the pods that are about to stop could start again. The response is {@link
   * IoResponse.SuccessorsChecked}.
   */
  record CheckSuccessors(SuccessorQuery query) implements IoRequest {}

  /**
   * Reads whether more pods could be scheduled. The response is {@link
   * IoResponse.SchedulingRoomRead}.
   */
  record ReadSchedulingRoom(UnwatchedResourceQuery query) implements IoRequest {}

  /** Reads resource versions without a cache. The response is {@link IoResponse.VersionsRead}. */
  record VerifyVersions(ObservedResourceVersions seen) implements IoRequest {}

  /** Executes a step against the API server. The response is {@link IoResponse.Executed}. */
  record Write(ClusterResource owner, WriteStep.ApiWrite step) implements IoRequest {}

  /** Sends commands to Aerospike nodes. The response is {@link IoResponse.Executed}. */
  record SendCommands(WriteStep.SendInfoCommands step, Duration timeout) implements IoRequest {}

  /** Records an Event. The response is {@link IoResponse.EventRecorded}. */
  record RecordEvent(ClusterResource about, ClusterEvent event) implements IoRequest {}

  /** Updates the status. The response is {@link IoResponse.Executed}. */
  record UpdateStatus(ClusterResource resource, ResourceVersion version, ClusterStatus status)
      implements IoRequest {}
}
