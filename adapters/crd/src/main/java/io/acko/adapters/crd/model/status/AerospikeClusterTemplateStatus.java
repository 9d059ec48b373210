package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is known of a template: the wire form of its {@code status}. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AerospikeClusterTemplateStatus(
    @JsonPropertyDescription(
            "Written by nobody; a cluster names its template in status.templateSnapshot.")
        @Nullable List<String> usedBy) {}
