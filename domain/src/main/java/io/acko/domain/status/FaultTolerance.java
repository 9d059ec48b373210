package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;

/**
 * What would happen to a stable cluster if one Kubernetes node or zone were lost. Each value of a
 * map is the percentage of partitions that have all their replicas on that node or in that zone.
 * The most affected Aerospike namespace determines the value. The value is rounded up, so 0 means
 * no loss.
 *
 * @param lostWithZone empty unless the zone of every node is known
 * @param outageWithoutNodes the nodes without which fewer servers would run than {@code
 *     min-cluster-size} requires, so that the cluster would serve no client
 * @param outageWithoutZones the same for zones; empty unless the zone of every node is known
 * @param zones the zone of each Kubernetes node that could be read; empty text if the node has no
 *     zone
 */
public record FaultTolerance(
    SortedMap<String, Integer> lostWithNode,
    SortedMap<String, Integer> lostWithZone,
    List<String> outageWithoutNodes,
    List<String> outageWithoutZones,
    SortedMap<String, String> zones) {
  public FaultTolerance {
    lostWithNode = ImmutableSortedMap.copyOf(lostWithNode);
    lostWithZone = ImmutableSortedMap.copyOf(lostWithZone);
    outageWithoutNodes = List.copyOf(outageWithoutNodes);
    outageWithoutZones = List.copyOf(outageWithoutZones);
    zones = ImmutableSortedMap.copyOf(zones);
  }

  /** Describes the worst case for a node and for a zone in one line. */
  public String summary() {
    String advice =
        lostWithZone.values().stream().anyMatch(percentage -> percentage > 0)
            ? " (to survive a zone, a cluster needs more replicas than it has pods in that zone)"
            : "";
    return describe("Kubernetes node", lostWithNode, outageWithoutNodes)
        + "; "
        + describe("zone", lostWithZone, outageWithoutZones)
        + advice;
  }

  private static String describe(
      String kind, SortedMap<String, Integer> losses, List<String> outages) {
    if (losses.isEmpty()) {
      return "the " + kind + "s are unknown";
    }
    String worst =
        Collections.max(
            losses.keySet(),
            Comparator.<String, Boolean>comparing(outages::contains)
                .thenComparing(place -> losses.getOrDefault(place, 0)));
    int lost = losses.getOrDefault(worst, 0);
    if (outages.contains(worst)) {
      return "would stop serving without %s %s".formatted(kind, worst)
          + (lost == 0 ? "" : ", which has all replicas of " + lost + "% of the partitions");
    }
    return lost == 0
        ? "survives the loss of any one " + kind
        : "would lose %s%% of the partitions with %s %s".formatted(lost, kind, worst);
  }
}
