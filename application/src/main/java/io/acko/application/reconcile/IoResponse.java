package io.acko.application.reconcile;

import io.acko.application.port.kubernetes.LiveVersionReader.Result;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedRuntimeConfig;
import io.acko.domain.observation.SuccessorFacts;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ObjectRef;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** The response to a {@link IoRequest}. */
public sealed interface IoResponse {
  record Observed(ReadResult<ObservedCluster> result) implements IoResponse {}

  record NodesRead(SortedMap<String, Reading<AerospikeNodeInfo>> nodes) implements IoResponse {}

  record AgentsRead(Map<String, AgentState> states) implements IoResponse {}

  record ConfigRead(ObservedRuntimeConfig settings) implements IoResponse {}

  /** The objects that the dry run rejected, in plan order. */
  record DryRunCompleted(List<Rejection> rejections) implements IoResponse {}

  /** Why the dry run rejected an object. */
  record Rejection(ObjectRef object, Failure failure) {}

  /** The facts that show whether the pods that are about to stop could start again. */
  record SuccessorsChecked(SuccessorFacts facts) implements IoResponse {}

  record SchedulingRoomRead(UnwatchedResources resources) implements IoResponse {}

  record VersionsRead(Result result) implements IoResponse {}

  record Executed(StepOutcome outcome) implements IoResponse {}

  record EventRecorded() implements IoResponse {}
}
