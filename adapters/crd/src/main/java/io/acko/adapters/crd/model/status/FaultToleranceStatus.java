package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.FaultTolerance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the loss of one Kubernetes node or zone would do to a cluster. */
record FaultToleranceStatus(
    @JsonPropertyDescription("The worst case for a Kubernetes node and for a zone, in words.")
        String summary,
    @JsonPropertyDescription(
            "For each Kubernetes node, the percentage of partitions that have all their "
                + "replicas on that node, rounded up.")
        Map<String, Integer> lostPercentByNode,
    @JsonPropertyDescription(
            "For each zone, the percentage of partitions that have all their replicas in "
                + "that zone, rounded up. Absent unless the zone of every pod is known.")
        Map<String, Integer> lostPercentByZone,
    @JsonPropertyDescription(
            "Kubernetes nodes without which the cluster would stop serving, because fewer "
                + "servers would run than min-cluster-size requires.")
        List<String> outageWithoutNodes,
    @JsonPropertyDescription(
            "Zones without which the cluster would stop serving, because fewer servers would "
                + "run than min-cluster-size requires. Absent unless the zone of every pod is known.")
        List<String> outageWithoutZones,
    @JsonPropertyDescription("Zone of each Kubernetes node when the cluster became stable.")
        Map<String, String> zones) {
  static FaultToleranceStatus of(FaultTolerance tolerance) {
    return new FaultToleranceStatus(
        tolerance.summary(),
        tolerance.lostWithNode(),
        tolerance.lostWithZone(),
        tolerance.outageWithoutNodes(),
        tolerance.outageWithoutZones(),
        tolerance.zones());
  }

  FaultTolerance toDomain() {
    return new FaultTolerance(
        new TreeMap<>(lostPercentByNode),
        new TreeMap<>(lostPercentByZone),
        outageWithoutNodes,
        outageWithoutZones,
        new TreeMap<>(zones));
  }
}
