package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** One restart of a pod or of its server. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record RestartEntry(
    @JsonPropertyDescription("When it began, or was first seen.") @Nullable String time,
    @JsonPropertyDescription("Name of the pod.") @Nullable String pod,
    @JsonPropertyDescription("UID of the pod that came of it.") @Nullable String uid,
    @JsonPropertyDescription("The fields that were changed, the operation, or what else is known.")
        @Nullable String cause) {}
