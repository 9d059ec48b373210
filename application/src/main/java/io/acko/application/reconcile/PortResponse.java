package io.acko.application.reconcile;

import io.acko.application.port.kubernetes.LiveVersionReader.Latest;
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
  record Sighted(ReadResult<ObservedCluster> sighting) implements PortResponse {}

  record Probed(SortedMap<String, Reading<AerospikeNodeInfo>> nodes) implements PortResponse {}

  record Consulted(ObservedRuntimeConfig settings) implements PortResponse {}

  /** The objects that the dry run rejected, in plan order. */
  record Rehearsed(List<Refusal> refusals) implements PortResponse {}

  /** Why the dry run rejected an object. */
  record Refusal(ObjectRef object, Failure failure) {}

  record Rechecked(Latest latest) implements PortResponse {}

  record Ran(StepOutcome outcome) implements PortResponse {}

  record Told() implements PortResponse {}
}
