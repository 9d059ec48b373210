package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A reference to an AerospikeClusterTemplate. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TemplateReferenceSpec(
    @JsonPropertyDescription(
            "Name of the AerospikeClusterTemplate. Changing it applies the new template "
                + "immediately.")
        @Required
        @Size(min = 1)
        @Nullable String name) {}
