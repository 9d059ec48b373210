package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Users and roles. Validated, but not applied: Community Edition has none. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record AccessControlSpec(
    @JsonPropertyDescription("Custom roles, in addition to the built-in ones.")
        @Nullable List<RoleSpec> roles,
    @JsonPropertyDescription(
            "Users. At least one must have both the sys-admin and user-admin roles.")
        @Nullable List<UserSpec> users,
    @JsonPropertyDescription("Client policy for user and role commands.")
        @Nullable AdminPolicySpec adminPolicy) {}
