package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Bandwidth limits of each pod. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record BandwidthSpec(
    @JsonPropertyDescription(
            "Ingress limit in bits per second, for example 1G. A change causes a rolling "
                + "restart.")
        @Nullable String ingress,
    @JsonPropertyDescription(
            "Egress limit in bits per second, for example 1G. A change causes a rolling "
                + "restart.")
        @Nullable String egress) {}
