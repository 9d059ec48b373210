package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Instant;
import java.util.Map;

/** The last observation of a stable cluster. */
record StableSnapshotStatus(
    @JsonPropertyDescription(
            "Cluster key that all Aerospike nodes reported. It changes whenever the "
                + "membership changes.")
        String clusterKey,
    @JsonPropertyDescription("Time at which this stable state was first observed.")
        Instant startTime,
    @JsonPropertyDescription("UIDs of the pods, by pod name.") Map<String, String> pods) {

  static StableSnapshotStatus of(StableClusterSnapshot stable) {
    return new StableSnapshotStatus(
        stable.clusterKey(), stable.since(), StatusMaps.fromUids(stable.pods()));
  }

  StableClusterSnapshot toDomain() {
    return new StableClusterSnapshot(clusterKey, StatusMaps.toUids(pods), startTime);
  }
}
