package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A volume with its source and mounts. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record VolumeSpec(
    @JsonPropertyDescription("Unique name of the volume, also used for its PVC template.") @Required
        @Nullable String name,
    @JsonPropertyDescription("Source of the volume. Set exactly one field.") @Required
        @Nullable VolumeSourceSpec source,
    @JsonPropertyDescription("Mount in the Aerospike container.")
        @Nullable ServerMountSpec aerospike,
    @JsonPropertyDescription("Mounts in containers of podSpec.sidecars.")
        @Nullable List<ContainerMountSpec> sidecars,
    @JsonPropertyDescription(
            "Mounts in containers of podSpec.initContainers, or in the operator's "
                + "aerospike-init container.")
        @Nullable List<ContainerMountSpec> initContainers,
    @JsonPropertyDescription(
            "How to initialize a new volume before its first use. Defaults to the volume "
                + "policy's value, or none.")
        @SchemaFrom(type = SchemaEnums.InitMethod.class)
        @Nullable String initMethod,
    @JsonPropertyDescription(
            "How to wipe a volume left by a removed pod before it is reused. Defaults to "
                + "the volume policy's value, or none.")
        @SchemaFrom(type = SchemaEnums.WipeMethod.class)
        @Nullable String wipeMethod,
    @JsonPropertyDescription(
            "Delete the PVC when its cluster or rack is deleted or its pod is removed by "
                + "a scale-down. Defaults to the volume policy's value, or false.")
        @Nullable Boolean cascadeDelete) {}
