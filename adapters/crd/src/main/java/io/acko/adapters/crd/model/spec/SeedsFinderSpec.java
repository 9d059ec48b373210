package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Services that give external clients a seed address. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SeedsFinderSpec(
    @JsonPropertyDescription("A LoadBalancer Service that selects all pods.")
        @Nullable LoadBalancerSpec loadBalancer) {}
