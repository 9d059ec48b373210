package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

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
        @Nullable String type,
    @JsonPropertyDescription(
            "Who may reach the client port, besides the cluster, its Jobs and the operator. For new clusters it defaults to all pods of the same namespace.")
        @SchemaFrom(type = NetworkPolicyPeer[].class)
        @Nullable JsonNode allowedClients) {}
