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
    @JsonPropertyDescription("Version of the template that was copied.") String resourceVersion,
    @JsonPropertyDescription("When it was copied.") Instant snapshotTimestamp,
    @JsonPropertyDescription("false once the template has changed since.") @Required boolean synced,
    @JsonPropertyDescription("The copied values.")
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
    return spec.filter(_ -> !name.isEmpty())
        .map(
            values ->
                new TemplateSnapshot(name, resourceVersion, snapshotTimestamp, synced, values));
  }
}
