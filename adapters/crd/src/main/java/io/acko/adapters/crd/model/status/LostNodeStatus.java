package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.LostNode;
import java.time.Instant;

/** An Aerospike node that has left the cluster. */
record LostNodeStatus(
    @JsonPropertyDescription("UID of its pod.") String podUID,
    @JsonPropertyDescription("Key of the cluster that it left.") String clusterKey,
    @JsonPropertyDescription("When it was first missed.") Instant startTime) {

  static LostNodeStatus of(LostNode lost) {
    return new LostNodeStatus(lost.pod().text(), lost.clusterKey(), lost.since());
  }

  LostNode toDomain() {
    return new LostNode(new Uid(podUID), clusterKey, startTime);
  }
}
