package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A role and its privileges. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record RoleSpec(
    @JsonPropertyDescription("Name of the role.") @Required @Size(min = 1) @Nullable String name,
    @JsonPropertyDescription("Privileges in the form CODE, CODE.NAMESPACE or CODE.NAMESPACE.SET.")
        @Required
        @Size(min = 1)
        @Nullable List<String> privileges,
    @JsonPropertyDescription(
            "IP addresses and CIDR ranges from which the role's users may connect.")
        @Nullable List<String> whitelist) {}
