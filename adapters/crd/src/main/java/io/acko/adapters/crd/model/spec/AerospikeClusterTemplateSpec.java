package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The {@code spec} of an AerospikeClusterTemplate: defaults for the clusters that use it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AerospikeClusterTemplateSpec(
    @JsonPropertyDescription("Purpose of the template, as free text.") @Size(max = 500)
        @Nullable String description,
    @JsonPropertyDescription("Default Aerospike server image.") @Nullable String image,
    @JsonPropertyDescription("Default number of pods.") @Min(1) @Max(8) @Nullable Integer size,
    @JsonPropertyDescription(
            "Default Aerospike configuration. The cluster's own values take precedence.")
        @Nullable TemplateConfigSpec aerospikeConfig,
    @JsonPropertyDescription("Default pod scheduling settings.")
        @Nullable TemplateSchedulingSpec scheduling,
    @JsonPropertyDescription("Data volume for clusters that define no volumes.")
        @Nullable TemplateStorageSpec storage,
    @JsonPropertyDescription(
            "Default CPU and memory requests and limits of the Aerospike container.")
        @SchemaFrom(type = ResourceRequirements.class)
        @Nullable JsonNode resources,
    @JsonPropertyDescription("Rack constraints that are checked at admission.")
        @Nullable TemplateRackSpec rackConfig,
    @JsonPropertyDescription(
            "Monitoring settings for clusters without spec.monitoring. The two are not merged.")
        @Nullable MonitoringSpec monitoring,
    @JsonPropertyDescription(
            "Advertised addresses for clusters without spec.aerospikeNetworkPolicy. The "
                + "two are not merged.")
        @Nullable NetworkAccessSpec aerospikeNetworkPolicy) {}
