package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the operator has read from Kubernetes to predict whether pods could be scheduled. It answers
 * a {@link SchedulingQuery}.
 *
 * @param nodes all Node objects
 * @param matching the names of the nodes that each selector matches
 * @param pods the Pod objects that have not ended, for each inspected node. An operator that is
 *     limited to some namespaces sees only the pods in the cluster's namespace
 * @param quotas the ResourceQuota objects of the cluster's namespace
 */
public record SchedulingFacts(
    List<JsonObject> nodes,
    Map<JsonObject, Set<String>> matching,
    Map<String, List<JsonObject>> pods,
    Set<String> missingPriorityClasses,
    List<JsonObject> quotas) {

  /** Returns a Pod object of an inspected node. */
  public Optional<JsonObject> pod(String namespace, String name) {
    return pods.values().stream()
        .flatMap(List::stream)
        .filter(pod -> pod.map("metadata").has("namespace", namespace))
        .filter(pod -> pod.map("metadata").has("name", name))
        .findFirst();
  }
}
