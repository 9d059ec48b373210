package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import org.jspecify.annotations.Nullable;

/** Defaults for persistent volumes that do not set these fields. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record VolumePolicySpec(
    @JsonPropertyDescription(
            "How to initialize a new volume before its first use. Defaults to none.")
        @SchemaFrom(type = SchemaEnums.InitMethod.class)
        @Nullable String initMethod,
    @JsonPropertyDescription(
            "How to wipe a volume left by a removed pod before it is reused. Defaults to none.")
        @SchemaFrom(type = SchemaEnums.WipeMethod.class)
        @Nullable String wipeMethod,
    @JsonPropertyDescription(
            "Delete the PVCs when their cluster or rack is deleted or their pod is "
                + "removed by a scale-down. Defaults to false, which keeps the data.")
        @Nullable Boolean cascadeDelete) {}
