package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import org.jspecify.annotations.Nullable;

/** The network policy for the cluster's pods. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record NetworkPolicySpec(
    @JsonPropertyDescription(
            "Create the network policy. Applied without a restart. Defaults to false.")
        @Nullable Boolean enabled,
    @JsonPropertyDescription(
            "Kind of policy: NetworkPolicy (kubernetes) or CiliumNetworkPolicy (cilium).")
        @Default("kubernetes")
        @SchemaFrom(type = SchemaEnums.NetworkPolicyKind.class)
        @Nullable String type) {}
