package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.spec.AerospikeClusterTemplateSpec;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.TemplateSnapshot;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import java.time.Instant;
import java.util.Optional;

/** The snapshot of the template that a cluster uses. */
record TemplateSnapshotStatus(
    @JsonPropertyDescription("Name of the template.") @Required String name,
    @JsonPropertyDescription("The template's resourceVersion when the snapshot was taken.")
        String resourceVersion,
    @JsonPropertyDescription("Time at which the snapshot was taken.") Instant snapshotTimestamp,
    @JsonPropertyDescription("False if the template has changed since the snapshot was taken.")
        @Required
        boolean synced,
    @JsonPropertyDescription("The template's spec when the snapshot was taken.")
        @SchemaFrom(type = AerospikeClusterTemplateSpec.class)
        Optional<JsonObject> spec) {

  static TemplateSnapshotStatus of(TemplateSnapshot snapshot) {
    return new TemplateSnapshotStatus(
        snapshot.name(),
        snapshot.resourceVersion(),
        snapshot.taken(),
        snapshot.synced(),
        Optional.of(snapshot.spec()));
  }

  /** A snapshot without a name or a spec is dropped, so that a new one is taken. */
  Optional<TemplateSnapshot> toDomain() {
    if (name.isEmpty()) {
      return Optional.empty();
    }
    return spec.map(
        values -> new TemplateSnapshot(name, resourceVersion, snapshotTimestamp, synced, values));
  }
}
