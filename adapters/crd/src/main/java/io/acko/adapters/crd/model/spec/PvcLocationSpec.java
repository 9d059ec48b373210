package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** A PVC that holds backups. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record PvcLocationSpec(
    @JsonPropertyDescription("Name of a PVC in the same namespace.") @Required
        @Nullable String claimName,
    @JsonPropertyDescription(
            "Directory on the volume. Each backup is a subdirectory of it. Use a separate "
                + "prefix for each cluster.")
        @Nullable String prefix) {}
