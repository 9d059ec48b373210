package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.Map;
import java.util.SortedMap;

/**
 * How much data a stable cluster would lose if one Kubernetes node or zone were lost. Each value is
 * the percentage of partitions that have all their replicas on that node or in that zone. The most
 * affected Aerospike namespace determines the value. The value is rounded up, so 0 means no loss.
 *
 * @param lostWithZone empty unless the zone of every node is known
 * @param zones the zone of each Kubernetes node that could be read; empty text if the node has no
 *     zone
 */
public record FaultTolerance(
    SortedMap<String, Integer> lostWithNode,
    SortedMap<String, Integer> lostWithZone,
    SortedMap<String, String> zones) {
  public FaultTolerance {
    lostWithNode = ImmutableSortedMap.copyOf(lostWithNode);
    lostWithZone = ImmutableSortedMap.copyOf(lostWithZone);
    zones = ImmutableSortedMap.copyOf(zones);
  }

  /** Describes the worst case for a node and for a zone in one line. */
  public String summary() {
    return describe("Kubernetes node", lostWithNode) + "; " + describe("zone", lostWithZone);
  }

  private static String describe(String kind, Map<String, Integer> losses) {
    return losses.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(
            worst ->
                worst.getValue() == 0
                    ? "survives the loss of any one " + kind
                    : "would lose "
                        + worst.getValue()
                        + "% of the partitions with "
                        + kind
                        + " "
                        + worst.getKey())
        .orElse("the " + kind + "s are unknown");
  }
}
