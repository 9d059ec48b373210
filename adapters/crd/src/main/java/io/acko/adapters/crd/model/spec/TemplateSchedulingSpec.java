package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A template's pod scheduling settings. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TemplateSchedulingSpec(
    @JsonPropertyDescription(
            "Whether two pods may run on the same Kubernetes node: none allows it, "
                + "preferred avoids it, required forbids it. If unset, the default of the cluster's podSpec.multiPodPerHost applies.")
        @SchemaFrom(type = SchemaEnums.AntiAffinityLevel.class)
        @Nullable String podAntiAffinityLevel,
    @JsonPropertyDescription("Node affinity rules.") @SchemaFrom(type = NodeAffinity.class)
        @Nullable JsonNode nodeAffinity,
    @JsonPropertyDescription("Tolerations of the pods.") @SchemaFrom(type = Toleration[].class)
        @Nullable JsonNode tolerations,
    @JsonPropertyDescription("How pods are spread across zones or Kubernetes nodes.")
        @SchemaFrom(type = TopologySpreadConstraint[].class)
        @Nullable JsonNode topologySpreadConstraints,
    @JsonPropertyDescription(
            "Whether a StatefulSet creates its pods one at a time (OrderedReady) or all "
                + "at once (Parallel).")
        @Nullable String podManagementPolicy) {}
