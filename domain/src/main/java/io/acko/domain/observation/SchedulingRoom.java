package io.acko.domain.observation;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The room that the Kubernetes nodes have for more or larger pods. All advice to add pods depends
 * on it. No safety decision may, because the answer can be minutes old.
 *
 * @param unplaced the pods that would find no Kubernetes node, each as the value of {@code
 *     spec.size} that adds it. With four nodes for one pod each, these are 5, 6, 7 and 8
 * @param spareMemoryBytes how much more memory each scheduled pod could request on its node
 * @param since when the operator first got this answer; empty if it cannot see the nodes
 */
public record SchedulingRoom(
    List<Integer> unplaced, double spareMemoryBytes, Optional<Instant> since) {
  /** The operator has not read the Kubernetes nodes, so it knows of no obstacle. */
  public static final SchedulingRoom UNKNOWN =
      new SchedulingRoom(List.of(), Double.POSITIVE_INFINITY, Optional.empty());

  public SchedulingRoom {
    unplaced = List.copyOf(unplaced);
  }

  public boolean isKnown() {
    return since.isPresent();
  }

  /** Returns how many pods of a cluster of this size are known to find no Kubernetes node. */
  public int missingNodes(int size) {
    return (int) unplaced.stream().filter(pod -> pod <= size).count();
  }

  /** Like {@link #missingNodes(int)}, but only for the pods that a scale-up adds. */
  public int missingNodes(int from, int to) {
    return missingNodes(to) - missingNodes(from);
  }

  /** Returns the largest size, up to the given one, at which no pod lacks a Kubernetes node. */
  public int largestSizeUpTo(int size) {
    return unplaced.stream().map(pod -> pod - 1).reduce(size, Math::min);
  }

  /** Returns the advice to add this many Kubernetes nodes. */
  public static String provide(int nodes) {
    return nodes == 1
        ? "provide 1 more Kubernetes node that can run one of these pods"
        : "provide %d more Kubernetes nodes that can each run one of these pods".formatted(nodes);
  }

  /** Returns the advice to add pods, which starts with the missing Kubernetes nodes, if any. */
  public static String afterProviding(int nodes, String scaleUp) {
    return nodes == 0 ? scaleUp : provide(nodes) + ", and " + scaleUp;
  }
}
