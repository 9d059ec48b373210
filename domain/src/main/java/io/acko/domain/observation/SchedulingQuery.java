package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What must be read to decide whether pods could be scheduled.
 *
 * @param selectors node selectors, each with {@code nodeSelectorTerms}
 * @param currentNodes the Kubernetes nodes on which the database pods run
 */
public record SchedulingQuery(
    List<JsonObject> selectors, List<String> currentNodes, List<String> priorityClasses) {
  /** The most Kubernetes nodes to inspect besides the current ones. Each costs one API request. */
  private static final int MAX_OTHER_NODES = 16;

  /** Returns the query that asks for everything in this query and in the other query. */
  public SchedulingQuery and(SchedulingQuery other) {
    return new SchedulingQuery(
        union(selectors, other.selectors),
        union(currentNodes, other.currentNodes),
        union(priorityClasses, other.priorityClasses));
  }

  private static <T> List<T> union(List<T> one, List<T> other) {
    return Stream.concat(one.stream(), other.stream()).distinct().toList();
  }

  /**
   * Returns the Kubernetes nodes whose pods must be listed. These are the current nodes, and a
   * limited number of other nodes that match the most selectors and volumes.
   *
   * @param allowed for each selector and each volume, the nodes that it allows
   */
  public List<String> nodesToInspect(
      Set<String> schedulable, Collection<? extends Set<String>> allowed) {
    Comparator<String> byMismatches =
        Comparator.comparingLong(
            node -> allowed.stream().filter(nodes -> !nodes.contains(node)).count());
    Stream<String> others =
        schedulable.stream()
            .filter(node -> !currentNodes.contains(node))
            .sorted(byMismatches)
            .limit(MAX_OTHER_NODES);
    return Stream.concat(currentNodes.stream(), others).toList();
  }
}
