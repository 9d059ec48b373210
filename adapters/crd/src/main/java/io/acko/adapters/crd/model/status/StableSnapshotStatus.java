package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Instant;
import java.util.Map;

/** The last observation of a stable cluster. */
record StableSnapshotStatus(
    @JsonPropertyDescription("Cluster key on which all servers agreed; new after every change.")
        String clusterKey,
    @JsonPropertyDescription("When they were first seen so.") Instant startTime,
    @JsonPropertyDescription("UIDs of the pods, by name.") Map<String, String> pods) {

  static StableSnapshotStatus of(StableClusterSnapshot stable) {
    return new StableSnapshotStatus(
        stable.clusterKey(), stable.since(), StatusMaps.fromUids(stable.pods()));
  }

  StableClusterSnapshot toDomain() {
    return new StableClusterSnapshot(clusterKey, StatusMaps.toUids(pods), startTime);
  }
}
