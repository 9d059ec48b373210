package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import org.jspecify.annotations.Nullable;

/** Heartbeat settings of a template. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TemplateHeartbeatSpec(
    @JsonPropertyDescription("Heartbeat mode. Only mesh works in Kubernetes.")
        @Nullable String mode,
    @JsonPropertyDescription("Heartbeat interval in milliseconds.")
        @SchemaFrom(type = Integer.class)
        @Nullable Long interval,
    @JsonPropertyDescription(
            "Number of missed heartbeats after which an Aerospike node is considered down.")
        @SchemaFrom(type = Integer.class)
        @Nullable Long timeout) {}
