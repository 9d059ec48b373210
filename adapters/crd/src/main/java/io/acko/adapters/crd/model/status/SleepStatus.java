package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a cluster was before it fell asleep. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SleepStatus(
    @JsonPropertyDescription("Pods of each StatefulSet, by its name.")
        @Nullable Map<String, Long> replicas,
    @JsonPropertyDescription("UIDs of the pods that served, by name.")
        @Nullable Map<String, String> pods,
    @JsonPropertyDescription("When it was to fall asleep.") @Nullable String since) {}
