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
            "CPU and memory requests and limits of the Aerospike container and the "
                + "operator's init containers. By default, each pod of a new cluster requests "
                + "500m CPU, or 200m without a required anti-affinity. Its default memory request is 300Mi plus the data size of the "
                + "in-memory Aerospike namespaces.")
        @SchemaFrom(type = ResourceRequirements.class)
        @Nullable JsonNode resources,
    @JsonPropertyDescription("Security context of the Aerospike container.")
        @SchemaFrom(type = SecurityContext.class)
        @Nullable JsonNode securityContext,
    @JsonPropertyDescription(
            "Timing of the startup probe. By default, a start has no time limit. A wait for "
                + "other servers never counts toward a limit.")
        @Nullable ProbeSpec startupProbe,
    @JsonPropertyDescription(
            "Timing of the readiness probe. By default, periodSeconds is 20 and "
                + "failureThreshold is 1. If you set either field, the defaults change to "
                + "periodSeconds 2 and failureThreshold 5.")
        @Nullable ProbeSpec readinessProbe,
    @JsonPropertyDescription(
            "Timing of the liveness probe. Defaults to 3 failures, 60 seconds apart.")
        @Nullable ProbeSpec livenessProbe) {}
