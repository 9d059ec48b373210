package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** The timing of a probe of the Aerospike container. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ProbeSpec(
    @JsonPropertyDescription("Seconds between two probes.") @Min(1) @Nullable Integer periodSeconds,
    @JsonPropertyDescription(
            "Seconds after which a probe fails. Defaults to 40 for the liveness probe, and "
                + "to 5 for the other probes.")
        @Min(1)
        @Nullable Integer timeoutSeconds,
    @JsonPropertyDescription(
            "Consecutive failures after which the kubelet restarts the container or, for "
                + "the readiness probe, marks the pod unready.")
        @Min(1)
        @Nullable Integer failureThreshold) {}
