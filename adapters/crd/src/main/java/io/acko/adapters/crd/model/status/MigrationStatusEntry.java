package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.MigrationStatus;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import java.util.Optional;

/** The progress of partition migrations. */
record MigrationStatusEntry(
    @JsonPropertyDescription("Whether any node still moves data.") @Required boolean inProgress,
    @JsonPropertyDescription("Partitions still to move, over all nodes.") @Required
        Optional<Long> remainingPartitions,
    @JsonPropertyDescription("When the nodes were last asked.") @Required Instant lastChecked) {

  static MigrationStatusEntry of(MigrationStatus status) {
    return new MigrationStatusEntry(
        status.inProgress(), Optional.of(status.remainingPartitions()), status.lastChecked());
  }

  /** A missing count means unknown, not zero. */
  Optional<MigrationStatus> toDomain() {
    return remainingPartitions.map(count -> new MigrationStatus(inProgress, count, lastChecked));
  }
}
