package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.ledger.Calm;
import java.time.Instant;
import java.util.Map;

/** The last observation of a stable cluster. */
record StableSnapshotStatus(
    @JsonPropertyDescription("Cluster key on which all servers agreed; new after every change.")
        String clusterKey,
    @JsonPropertyDescription("When they were first seen so.") Instant since,
    @JsonPropertyDescription("UIDs of the pods, by name.") Map<String, String> pods) {

  static StableSnapshotStatus of(Calm stable) {
    return new StableSnapshotStatus(
        stable.clusterKey(), stable.since(), StatusMaps.fromUids(stable.pods()));
  }

  Calm toDomain() {
    return new Calm(clusterKey, StatusMaps.toUids(pods), since);
  }
}
