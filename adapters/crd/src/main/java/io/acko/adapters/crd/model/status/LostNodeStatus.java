package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.LostNode;
import java.time.Instant;
import java.util.Optional;

/** An Aerospike node that has left the cluster. */
record LostNodeStatus(
    @JsonPropertyDescription("UID of the Aerospike node's pod.") String podUID,
    @JsonPropertyDescription("Cluster key before the Aerospike node left.") String clusterKey,
    @JsonPropertyDescription("Time at which the Aerospike node was first found missing.")
        Instant startTime,
    @JsonPropertyDescription("True if the pod left by an eviction that the PDB allowed.")
        Optional<Boolean> evicted) {

  static LostNodeStatus of(LostNode lost) {
    return new LostNodeStatus(
        lost.pod().text(),
        lost.clusterKey(),
        lost.since(),
        lost.evicted() ? Optional.of(true) : Optional.empty());
  }

  LostNode toDomain() {
    return new LostNode(new Uid(podUID), clusterKey, startTime, evicted.orElse(false));
  }
}
