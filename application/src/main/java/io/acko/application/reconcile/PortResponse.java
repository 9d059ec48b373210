package io.acko.application.reconcile;

import io.acko.application.port.kubernetes.LiveVersionReader.Result;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedRuntimeConfig;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ObjectRef;
import java.util.List;
import java.util.SortedMap;

/** The response to a {@link PortRequest}. */
public sealed interface PortResponse {
  record Observed(ReadResult<ObservedCluster> result) implements PortResponse {}

  record NodesRead(SortedMap<String, Reading<AerospikeNodeInfo>> nodes) implements PortResponse {}

  record ConfigRead(ObservedRuntimeConfig settings) implements PortResponse {}

  /** The objects that the dry run rejected, in plan order. */
  record DryRunCompleted(List<Rejection> rejections) implements PortResponse {}

  /** Why the dry run rejected an object. */
  record Rejection(ObjectRef object, Failure failure) {}

  record VersionsRead(Result result) implements PortResponse {}

  record Executed(StepOutcome outcome) implements PortResponse {}

  record EventRecorded() implements PortResponse {}
}
