package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.PossibleDataLoss;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A possible loss of all replicas of some records. */
record PossibleDataLossStatus(
    @JsonPropertyDescription("The affected Aerospike namespaces.") List<String> namespaces,
    @JsonPropertyDescription("The pods that together may have held all replicas of some records.")
        List<String> pods,
    @JsonPropertyDescription("Time at which the loss was first observed.") Instant time,
    @JsonPropertyDescription(
            "Whether the storage was kept, so that only unflushed writes are affected.")
        boolean onlyRecentWrites,
    @JsonPropertyDescription(
            "True if the pods kept their storage, but the cluster served clients without "
                + "these pods. Updates may then have replaced the records stored on them.")
        Optional<Boolean> overwritten) {

  static PossibleDataLossStatus of(PossibleDataLoss loss) {
    return new PossibleDataLossStatus(
        loss.namespaces(),
        loss.pods(),
        loss.time(),
        loss.kind() == PossibleDataLoss.Kind.RECENT_WRITES,
        loss.kind() == PossibleDataLoss.Kind.OVERWRITTEN ? Optional.of(true) : Optional.empty());
  }

  PossibleDataLoss toDomain() {
    return new PossibleDataLoss(namespaces, pods, time, kind());
  }

  private PossibleDataLoss.Kind kind() {
    if (overwritten.orElse(false)) {
      return PossibleDataLoss.Kind.OVERWRITTEN;
    }
    return onlyRecentWrites
        ? PossibleDataLoss.Kind.RECENT_WRITES
        : PossibleDataLoss.Kind.STORAGE_LOST;
  }
}
