package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** A template's rack constraints. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TemplateRackSpec(
    @JsonPropertyDescription(
            "Maximum number of racks per Kubernetes node. If 1, admission warns unless "
                + "podAntiAffinityLevel is required.")
        @SchemaFrom(type = Integer.class)
        @Min(0)
        @Nullable Long maxRacksPerNode) {}
