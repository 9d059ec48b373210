package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Users and roles. Accepted, but not applied: Community Edition has none. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record AccessControlSpec(
    @JsonPropertyDescription("Custom roles, in addition to the built-in ones.")
        @Nullable List<RoleSpec> roles,
    @JsonPropertyDescription("Users and their roles.") @Nullable List<UserSpec> users,
    @JsonPropertyDescription("Client policy for user and role commands.")
        @Nullable AdminPolicySpec adminPolicy) {}
