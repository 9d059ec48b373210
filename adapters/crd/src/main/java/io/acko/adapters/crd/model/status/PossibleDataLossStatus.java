package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.PossibleDataLoss;
import java.time.Instant;
import java.util.List;

/** A possible loss of all replicas of some records. */
record PossibleDataLossStatus(
    @JsonPropertyDescription("The affected Aerospike namespaces.") List<String> namespaces,
    @JsonPropertyDescription("The pods that lost their storage.") List<String> pods,
    @JsonPropertyDescription("Time at which the loss was first observed.") Instant time,
    @JsonPropertyDescription(
            "Whether the storage was kept, so that only unflushed writes are affected.")
        boolean onlyRecentWrites) {

  static PossibleDataLossStatus of(PossibleDataLoss loss) {
    return new PossibleDataLossStatus(
        loss.namespaces(), loss.pods(), loss.time(), loss.onlyRecentWrites());
  }

  PossibleDataLoss toDomain() {
    return new PossibleDataLoss(namespaces, pods, time, onlyRecentWrites);
  }
}
