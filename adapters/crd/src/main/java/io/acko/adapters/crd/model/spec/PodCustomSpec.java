package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Pod customization. A change causes a rolling restart unless noted otherwise. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record PodCustomSpec(
    @JsonPropertyDescription("Settings of the Aerospike container.")
        @Nullable ServerContainerSpec aerospikeContainer,
    @JsonPropertyDescription("Sidecar containers.") @SchemaFrom(type = Container[].class)
        @Nullable JsonNode sidecars,
    @JsonPropertyDescription("Init containers to run after the operator's own init container.")
        @SchemaFrom(type = Container[].class)
        @Nullable JsonNode initContainers,
    @JsonPropertyDescription("Secrets for pulling images.")
        @SchemaFrom(type = LocalObjectReference[].class)
        @Nullable JsonNode imagePullSecrets,
    @JsonPropertyDescription("Labels that a Kubernetes node must have to run the pods.")
        @Nullable Map<String, String> nodeSelector,
    @JsonPropertyDescription("Tolerations of the pods.") @SchemaFrom(type = Toleration[].class)
        @Nullable JsonNode tolerations,
    @JsonPropertyDescription("Node affinity, pod affinity and pod anti-affinity rules.")
        @SchemaFrom(type = Affinity.class)
        @Nullable JsonNode affinity,
    @JsonPropertyDescription("Pod-level security context.")
        @SchemaFrom(type = PodSecurityContext.class)
        @Nullable JsonNode securityContext,
    @JsonPropertyDescription("Name of an existing ServiceAccount for the pods.")
        @Nullable String serviceAccountName,
    @JsonPropertyDescription(
            "DNS policy. Defaults to ClusterFirstWithHostNet if hostNetwork is true.")
        @Nullable String dnsPolicy,
    @JsonPropertyDescription("Use the host's network namespace. Defaults to false.")
        @Nullable Boolean hostNetwork,
    @JsonPropertyDescription(
            "Allow several pods of this cluster on one Kubernetes node. In a new cluster, "
                + "it defaults to false unless Kubernetes is a single machine, or the spec has its "
                + "own rule for spreading the pods over nodes. In a cluster from release 0.1.0 or "
                + "the Go operator, it defaults to true without hostNetwork.")
        @Nullable Boolean multiPodPerHost,
    @JsonPropertyDescription("Seconds that a pod has to shut down. Defaults to 60.")
        @Nullable Long terminationGracePeriodSeconds,
    @JsonPropertyDescription("How pods are spread across zones or Kubernetes nodes.")
        @SchemaFrom(type = TopologySpreadConstraint[].class)
        @Nullable JsonNode topologySpreadConstraints,
    @JsonPropertyDescription(
            "Whether a StatefulSet creates its pods one at a time (OrderedReady) or all "
                + "at once (Parallel). Defaults to Parallel. Immutable.")
        @SchemaFrom(type = SchemaEnums.PodManagementPolicy.class)
        @Nullable String podManagementPolicy,
    @JsonPropertyDescription("Additional labels and annotations for the pods.")
        @Nullable MetadataSpec metadata,
    @JsonPropertyDescription(
            "Set the pod condition acko.io/aerospike-ready, and make a pod unready "
                + "while its Aerospike node is outside the majority cluster.")
        @Nullable Boolean readinessGateEnabled,
    @JsonPropertyDescription("PriorityClass name of the pods.")
        @Nullable String priorityClassName) {}
