package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Settings of the PrometheusRule. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record PrometheusRuleSpec(
    @JsonPropertyDescription("Create the PrometheusRule. Defaults to false.")
        @Nullable Boolean enabled,
    @JsonPropertyDescription(
            "Additional labels, for example to match the ruleSelector of Prometheus.")
        @Nullable Map<String, String> labels,
    @JsonPropertyDescription(
            "Rule groups, each with a name and rules. If set, they replace all built-in "
                + "alerts.")
        @Nullable List<JsonNode> customRules) {}
