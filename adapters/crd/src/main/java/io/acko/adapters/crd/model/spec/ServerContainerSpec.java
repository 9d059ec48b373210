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
    @JsonPropertyDescription(
            "CPU and memory requests and limits of the Aerospike container and the operator's init containers. "
                + "A new cluster requests 200m CPU, and 300Mi plus the data of its in-memory namespaces, by default.")
        @SchemaFrom(type = ResourceRequirements.class)
        @Nullable JsonNode resources,
    @JsonPropertyDescription("Security context of the Aerospike container.")
        @SchemaFrom(type = SecurityContext.class)
        @Nullable JsonNode securityContext,
    @JsonPropertyDescription("Timing of the startup probe. By default, a start has no time limit.")
        @Nullable ProbeSpec startupProbe,
    @JsonPropertyDescription(
            "Timing of the readiness probe. Defaults to 1 failure, every 20 seconds.")
        @Nullable ProbeSpec readinessProbe,
    @JsonPropertyDescription(
            "Timing of the liveness probe. Defaults to 3 failures, 60 seconds apart.")
        @Nullable ProbeSpec livenessProbe) {}
