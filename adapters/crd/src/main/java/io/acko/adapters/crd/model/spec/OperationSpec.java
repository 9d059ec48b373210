package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An on-demand operation. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record OperationSpec(
    @JsonPropertyDescription(
            "Type of operation. Community Edition has no warm restart, so both "
                + "WarmRestart and PodRestart recreate the pod.")
        @Required
        @SchemaFrom(type = SchemaEnums.OperationKind.class)
        @Nullable String kind,
    @JsonPropertyDescription("Identifier of this operation. Change it to run the operation again.")
        @Required
        @Size(min = 1, max = 20)
        @Nullable String id,
    @JsonPropertyDescription(
            "Names of the pods to restart. Defaults to all pods that exist when the "
                + "operation starts. A pod that is recreated after that for any reason counts "
                + "as restarted.")
        @Nullable List<String> podList,
    @JsonPropertyDescription(
            "Restart the pods as with spec.lifecycle.onPlannedRestart: Refill, for this operation only. Defaults to false.")
        @Nullable Boolean refill) {}
