package io.acko.application.reconcile;

import io.acko.application.port.LatestVersions.Latest;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNode;
import io.acko.domain.observation.ObservedSettings;
import io.acko.domain.observation.Reading;
import java.util.List;
import java.util.SortedMap;

/** What the world answered to a call. */
public sealed interface Answer {
  record Sighted(ReadResult<ObservedCluster> sighting) implements Answer {}

  record Probed(SortedMap<String, Reading<ObservedNode>> nodes) implements Answer {}

  record Consulted(ObservedSettings settings) implements Answer {}

  /** What of the plan would be refused, in its order. */
  record Rehearsed(List<Refusal> refusals) implements Answer {}

  /** Why one object would be refused. */
  record Refusal(ObjectRef object, Failure failure) {}

  /** What is stored at this moment. */
  record Rechecked(Latest latest) implements Answer {}

  record Ran(StepOutcome outcome) implements Answer {}

  record Told() implements Answer {}
}
