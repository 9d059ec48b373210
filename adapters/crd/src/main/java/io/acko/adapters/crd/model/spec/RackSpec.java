package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.IntOrString;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A rack: one StatefulSet and its scheduling constraints. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record RackSpec(
    @JsonPropertyDescription(
            "Unique rack ID, used in pod names. A different ID is a different rack.")
        @SchemaFrom(type = Integer.class)
        @Required
        @Min(1)
        @Nullable Long id,
    @JsonPropertyDescription(
            "Schedule the pods only in this zone. A change causes a rolling restart.")
        @Nullable String zone,
    @JsonPropertyDescription(
            "Schedule the pods only in this region. A change causes a rolling restart.")
        @Nullable String region,
    @JsonPropertyDescription(
            "Schedule the pods only on this Kubernetes node. Several racks may use the "
                + "same one. A change causes a rolling restart.")
        @Nullable String nodeName,
    @JsonPropertyDescription(
            "Schedule the pods only on Kubernetes nodes whose acko.io/rack label has this"
                + " value. Must be unique among racks.")
        @Size(max = 63)
        @Nullable String rackLabel,
    @JsonPropertyDescription("Accepted for compatibility with ACKO; has no effect.")
        @Nullable String revision,
    @JsonPropertyDescription(
            "Accepted for compatibility with ACKO; has no effect. Community Edition does not place replicas by rack, so one PDB covers the whole cluster: see spec.maxUnavailable.")
        @SchemaFrom(type = IntOrString.class)
        @Nullable JsonNode maxUnavailable,
    @JsonPropertyDescription(
            "Aerospike configuration for this rack, merged over spec.aerospikeConfig: "
                + "maps are merged and lists are replaced. A change restarts the rack's pods, "
                + "unless spec.enableDynamicConfigUpdate is true and all changed parameters are dynamic.")
        @SchemaFrom(type = FreeForm.class)
        @Nullable JsonNode aerospikeConfig,
    @JsonPropertyDescription("Replaces spec.storage for this rack.") @Nullable StorageSpec storage,
    @JsonPropertyDescription(
            "Scheduling settings that replace those of spec.podSpec for this rack.")
        @Nullable RackPodSpec podSpec) {}
