package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Scheduling of one rack's pods. Each field replaces the same field of the cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record RackPodSpec(
    @JsonPropertyDescription(
            "Replaces spec.podSpec.affinity. The rack's zone, region, nodeName and "
                + "rackLabel still apply.")
        @SchemaFrom(type = Affinity.class)
        @Nullable JsonNode affinity,
    @JsonPropertyDescription("Replaces spec.podSpec.tolerations.")
        @SchemaFrom(type = Toleration[].class)
        @Nullable JsonNode tolerations,
    @JsonPropertyDescription("Replaces spec.podSpec.nodeSelector.")
        @Nullable Map<String, String> nodeSelector) {}
