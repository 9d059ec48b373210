package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A user and the Secret with its password. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record UserSpec(
    @JsonPropertyDescription("Name of the user.") @Required @Size(min = 1) @Nullable String name,
    @JsonPropertyDescription(
            "Name of a Secret in the cluster's namespace with the key password. The "
                + "operator does not read it.")
        @Required
        @Size(min = 1)
        @Nullable String secretName,
    @JsonPropertyDescription("Roles of the user.") @Required @Size(min = 1)
        @Nullable List<String> roles) {}
