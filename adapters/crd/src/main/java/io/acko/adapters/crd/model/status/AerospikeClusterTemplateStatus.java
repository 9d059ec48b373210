package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code status} of an AerospikeClusterTemplate. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AerospikeClusterTemplateStatus(
    @JsonPropertyDescription(
            "Accepted for compatibility with ACKO; this operator does not set it. See "
                + "status.templateSnapshot of each cluster.")
        @Nullable List<String> usedBy) {}
