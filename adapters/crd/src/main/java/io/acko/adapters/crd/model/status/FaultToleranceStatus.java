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
            "Percentage of the partitions with all replicas on each Kubernetes node, rounded up.")
        Map<String, Integer> lostPercentByNode,
    @JsonPropertyDescription(
            "The same for each zone. Absent unless the zones of all these nodes are known.")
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
