package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StopEvidence;
import io.acko.domain.status.StorageSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The last observation of a stable cluster. */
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
    @JsonPropertyDescription("UIDs of the PVCs, by PVC name.") Map<String, String> pvcs,
    @JsonPropertyDescription("First data files, by pod name and Aerospike namespace.")
        Map<String, String> dataFiles,
    @JsonPropertyDescription(
            "Pods that each have the only copy of some records, until the other pods have "
                + "received them.")
        List<String> sources,
    @JsonPropertyDescription("Pods that are sources for only one Aerospike namespace, by its name.")
        Map<String, List<String>> namespaceSources,
    @JsonPropertyDescription("Pods with a crashed server or a lost Kubernetes node.")
        List<String> failed,
    @JsonPropertyDescription("Kubernetes nodes, by pod name.") Map<String, String> nodes) {

  static StableSnapshotStatus of(StableClusterSnapshot stable) {
    return new StableSnapshotStatus(
        stable.clusterKey(),
        stable.since(),
        mapValues(stable.pods(), Uid::text),
        stable.storage().replicas(),
        stable.storage().containers(),
        stable.storage().pvcs(),
        stable.storage().dataFiles(),
        stable.sources(),
        stable.storage().namespaceSources(),
        stable.stops().failed(),
        stable.stops().nodes());
  }

  StableClusterSnapshot toDomain() {
    return new StableClusterSnapshot(
        clusterKey,
        mapValues(pods, Uid::new),
        startTime,
        new StorageSnapshot(
            new TreeMap<>(replicas),
            new TreeMap<>(containers),
            new TreeMap<>(pvcs),
            new TreeMap<>(dataFiles),
            new TreeMap<>(namespaceSources)),
        sources,
        new StopEvidence(failed, new TreeMap<>(nodes)));
  }
}
