package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Admission warnings to suppress. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ValidationPolicySpec(
    @JsonPropertyDescription(
            "Do not warn if the work directory is not on a persistent volume. Defaults to"
                + " false.")
        @Nullable Boolean skipWorkDirValidate) {}
