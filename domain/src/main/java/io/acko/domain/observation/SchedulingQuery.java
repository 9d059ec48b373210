package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What must be read to judge a change of the pods' scheduling constraints.
 *
 * @param selectors node selectors, each with {@code nodeSelectorTerms}
 * @param currentNodes the Kubernetes nodes on which the database pods run
 */
public record SchedulingQuery(
    List<JsonObject> selectors, List<String> currentNodes, List<String> priorityClasses) {
  /** Each costs one request. */
  private static final int MAX_OTHER_NODES = 16;

  /** Returns the nodes whose pods are listed: the current ones, and the best matching others. */
  public List<String> nodesToInspect(
      Set<String> schedulable, Map<JsonObject, Set<String>> matching) {
    Comparator<String> byMismatches =
        Comparator.comparingLong(
            node -> matching.values().stream().filter(nodes -> !nodes.contains(node)).count());
    Stream<String> others =
        schedulable.stream()
            .filter(node -> !currentNodes.contains(node))
            .sorted(byMismatches)
            .limit(MAX_OTHER_NODES);
    return Stream.concat(currentNodes.stream(), others).toList();
  }
}
