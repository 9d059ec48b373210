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
            "NetworkPolicy peers that may reach the client port. The cluster's pods, backup "
                + "Jobs and all pods in the operator's Kubernetes namespace are always allowed. "
                + "For a new cluster, the default is all pods in the cluster's Kubernetes "
                + "namespace. With a NodePort or LoadBalancer Service, every address is "
                + "allowed until you list an ipBlock.")
        @SchemaFrom(type = NetworkPolicyPeer[].class)
        @Nullable JsonNode allowedClients) {}
