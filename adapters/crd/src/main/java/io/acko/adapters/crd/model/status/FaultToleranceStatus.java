package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.FaultTolerance;
import java.util.Map;
import java.util.TreeMap;

/** What a cluster would lose with one Kubernetes node or zone. */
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
    @JsonPropertyDescription("Zone of each Kubernetes node when the cluster became stable.")
        Map<String, String> zones) {
  static FaultToleranceStatus of(FaultTolerance tolerance) {
    return new FaultToleranceStatus(
        tolerance.summary(), tolerance.lostWithNode(), tolerance.lostWithZone(), tolerance.zones());
  }

  FaultTolerance toDomain() {
    return new FaultTolerance(
        new TreeMap<>(lostPercentByNode), new TreeMap<>(lostPercentByZone), new TreeMap<>(zones));
  }
}
