package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** Client policy for user and role commands. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record AdminPolicySpec(
    @JsonPropertyDescription("Request timeout in milliseconds.")
        @Default("2000")
        @Min(100)
        @Max(30000)
        @Nullable Integer timeout) {}
