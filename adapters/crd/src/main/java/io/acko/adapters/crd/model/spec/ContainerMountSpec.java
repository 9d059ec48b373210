package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A volume mount in a sidecar or init container. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = StorageCelRules.ONE_SUB_PATH,
    message = StorageCelRules.ONE_SUB_PATH_MESSAGE)
record ContainerMountSpec(
    @JsonPropertyDescription("Name of the container.") @Required @Nullable String containerName,
    @JsonPropertyDescription("Absolute mount path.") @Required @Nullable String path,
    @JsonPropertyDescription("Mount the volume read-only. Defaults to false.")
        @Nullable Boolean readOnly,
    @JsonPropertyDescription(
            "Path within the volume to mount instead of its root. Mutually exclusive with"
                + " subPathExpr.")
        @Nullable String subPath,
    @JsonPropertyDescription("Like subPath, but expands the container's environment variables.")
        @Nullable String subPathExpr,
    @JsonPropertyDescription("How mounts propagate between the host and the container.")
        @Nullable String mountPropagation) {}
