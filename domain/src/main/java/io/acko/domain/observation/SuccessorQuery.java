package io.acko.domain.observation;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import java.util.SortedMap;

/**
 * What the operator asks the API server before it stops running pods. A successor is the pod that
 * the StatefulSet controller creates in place of a stopped one.
 *
 * @param successors the Pod object of each successor, by pod name. Each is sent as a dry run
 * @param placement the Nodes, volumes and quotas that decide where the successors can run
 */
public record SuccessorQuery(
    SortedMap<String, JsonObject> successors, UnwatchedResourceQuery placement) {
  public SuccessorQuery {
    successors = ImmutableSortedMap.copyOf(successors);
  }
}
