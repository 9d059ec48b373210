package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The racks and their batch sizes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = RackCelRules.UNIQUE_IDS,
    message = RackCelRules.UNIQUE_IDS_MESSAGE,
    fieldPath = ".racks")
@ValidationRule(
    value = RackCelRules.UNIQUE_LABELS,
    message = RackCelRules.UNIQUE_LABELS_MESSAGE,
    fieldPath = ".racks")
@ValidationRule(
    value = RackCelRules.SCALE_DOWN_BATCH,
    message = RackCelRules.BATCH_MESSAGE,
    fieldPath = ".scaleDownBatchSize")
@ValidationRule(
    value = RackCelRules.ROLLING_BATCH,
    message = RackCelRules.BATCH_MESSAGE,
    fieldPath = ".rollingUpdateBatchSize")
@ValidationRule(
    value = RackCelRules.IGNORABLE,
    message = RackCelRules.IGNORABLE_MESSAGE,
    fieldPath = ".maxIgnorablePods")
record RackConfigSpec(
    @JsonPropertyDescription(
            "List of racks. Pods are distributed evenly across them. If one update both "
                + "adds and removes racks, admission warns, because new pods replace those of the "
                + "removed racks. Required in rackConfig, unless maxIgnorablePods is set.")
        @Size(min = 1, max = 64)
        @Nullable List<RackSpec> racks,
    @JsonPropertyDescription(
            "Rack-aware namespaces. Accepted for compatibility with ACKO; has no effect, "
                + "because Community Edition does not place replicas by rack.")
        @Size(max = 2)
        @Nullable List<String> namespaces,
    @JsonPropertyDescription(
            "Number or percentage of a rack's pods to remove at the same time. Accepted "
                + "for compatibility with ACKO; a scale-down always removes one pod at a time.")
        @SchemaFrom(type = IntOrString.class)
        @Nullable JsonNode scaleDownBatchSize,
    @JsonPropertyDescription(
            "Number or percentage of a rack's pods that may be pending or failed without "
                + "blocking a rolling restart or a change of the size. The safety checks then do "
                + "not count their copies of the records. Defaults to 0.")
        @SchemaFrom(type = IntOrString.class)
        @Nullable JsonNode maxIgnorablePods,
    @JsonPropertyDescription(
            "Maximum number or percentage of a rack's pods to restart at the same time. "
                + "Overrides spec.rollingUpdateBatchSize.")
        @SchemaFrom(type = IntOrString.class)
        @Nullable JsonNode rollingUpdateBatchSize) {}
