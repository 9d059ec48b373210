package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A template's default Aerospike configuration. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TemplateConfigSpec(
    @JsonPropertyDescription("Defaults for the service section.") @SchemaFrom(type = FreeForm.class)
        @Nullable JsonNode service,
    @JsonPropertyDescription("Defaults for every namespace.") @SchemaFrom(type = FreeForm.class)
        @Nullable JsonNode namespaceDefaults,
    @JsonPropertyDescription("Defaults for the network section.")
        @Nullable TemplateNetworkSpec network) {}
