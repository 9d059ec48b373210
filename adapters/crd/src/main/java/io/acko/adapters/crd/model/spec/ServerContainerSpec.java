package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContext;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Settings of the Aerospike container. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ServerContainerSpec(
    @JsonPropertyDescription("CPU and memory requests and limits of the Aerospike container.")
        @SchemaFrom(type = ResourceRequirements.class)
        @Nullable JsonNode resources,
    @JsonPropertyDescription("Security context of the Aerospike container.")
        @SchemaFrom(type = SecurityContext.class)
        @Nullable JsonNode securityContext) {}
