package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.MigrationStatus;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import java.util.Optional;

/** The progress of partition migrations. */
record MigrationStatusEntry(
    @JsonPropertyDescription("Whether any Aerospike node is migrating partitions.") @Required
        boolean inProgress,
    @JsonPropertyDescription(
            "Number of partitions left to migrate, summed over all Aerospike nodes.")
        @Required
        Optional<Long> remainingPartitions,
    @JsonPropertyDescription("Time at which this count was first observed.") @Required
        Instant lastChecked) {

  static MigrationStatusEntry of(MigrationStatus status) {
    return new MigrationStatusEntry(
        status.inProgress(), Optional.of(status.remainingPartitions()), status.lastChecked());
  }

  /** Returns nothing if the partition count is missing, because that means unknown, not zero. */
  Optional<MigrationStatus> toDomain() {
    return remainingPartitions.map(count -> new MigrationStatus(inProgress, count, lastChecked));
  }
}
