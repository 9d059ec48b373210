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
            "Create the network policy. Applied without a restart. Defaults to true, except with "
                + "hostNetwork and for a cluster that ACKO or release 0.1.0 created.")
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
                + "namespace, or no client if another NetworkPolicy selects the pods. Per-pod "
                + "Services of type NodePort or LoadBalancer require an ipBlock.")
        @SchemaFrom(type = NetworkPolicyPeer[].class)
        @Nullable JsonNode allowedClients) {}
