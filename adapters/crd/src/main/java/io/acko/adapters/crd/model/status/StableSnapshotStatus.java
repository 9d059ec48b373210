package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The last observation of a stable cluster. The fields after {@code containers} are never written.
 * Version 0.1.0 has stored them, and {@link FirstFormatHistory} converts them.
 */
record StableSnapshotStatus(
    @JsonPropertyDescription(
            "Cluster key that all Aerospike nodes reported. It changes whenever the "
                + "membership changes.")
        String clusterKey,
    @JsonPropertyDescription("Time at which this stable state was first observed.")
        Instant startTime,
    @JsonPropertyDescription("UIDs of the pods, by pod name.") Map<String, String> pods,
    @JsonPropertyDescription("Effective replication factors, by Aerospike namespace.")
        Map<String, Integer> replicas,
    @JsonPropertyDescription("IDs of the server containers, by pod name.")
        Map<String, String> containers,
    @JsonPropertyDescription(FirstFormatHistory.DESCRIPTION) Map<String, String> pvcs,
    @JsonPropertyDescription(FirstFormatHistory.DESCRIPTION) Map<String, String> dataFiles,
    @JsonPropertyDescription(FirstFormatHistory.DESCRIPTION) List<String> sources,
    @JsonPropertyDescription(FirstFormatHistory.DESCRIPTION)
        Map<String, List<String>> namespaceSources,
    @JsonPropertyDescription(FirstFormatHistory.DESCRIPTION) List<String> failed,
    @JsonPropertyDescription(FirstFormatHistory.DESCRIPTION) Map<String, String> nodes) {

  static StableSnapshotStatus of(StableClusterSnapshot stable) {
    return new StableSnapshotStatus(
        stable.clusterKey(),
        stable.since(),
        mapValues(stable.pods(), Uid::text),
        stable.replicas(),
        stable.containers(),
        /* pvcs= */ Map.of(),
        /* dataFiles= */ Map.of(),
        /* sources= */ List.of(),
        /* namespaceSources= */ Map.of(),
        /* failed= */ List.of(),
        /* nodes= */ Map.of());
  }

  StableClusterSnapshot toDomain() {
    return new StableClusterSnapshot(
        clusterKey,
        mapValues(pods, Uid::new),
        startTime,
        new TreeMap<>(replicas),
        new TreeMap<>(containers));
  }
}
