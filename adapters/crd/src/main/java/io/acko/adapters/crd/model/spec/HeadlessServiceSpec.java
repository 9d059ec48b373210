package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Settings of the headless Service. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record HeadlessServiceSpec(
    @JsonPropertyDescription(
            "Additional labels and annotations. The operator's own labels take precedence.")
        @Nullable MetadataSpec metadata) {}
