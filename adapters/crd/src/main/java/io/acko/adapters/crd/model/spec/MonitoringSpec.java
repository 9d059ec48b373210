package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Exporter sidecar and Prometheus objects. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record MonitoringSpec(
    @JsonPropertyDescription(
            "Add the exporter sidecar to each pod and create a metrics Service. Defaults "
                + "to false.")
        @Nullable Boolean enabled,
    @JsonPropertyDescription(
            "Image of the exporter. Defaults to version 1.34.0 for a new cluster. A cluster that ACKO created keeps 1.16.1, so that no pod restarts.")
        @Nullable String exporterImage,
    @JsonPropertyDescription("Port of the exporter. Defaults to 9145.") @Min(1) @Max(65535)
        @Nullable Integer port,
    @JsonPropertyDescription("CPU and memory requests and limits of the exporter.")
        @SchemaFrom(type = ResourceRequirements.class)
        @Nullable JsonNode resources,
    @JsonPropertyDescription(
            "Additional environment variables for the exporter. They override those set "
                + "by the operator.")
        @SchemaFrom(type = EnvVar[].class)
        @Nullable JsonNode env,
    @JsonPropertyDescription("Labels to add to every metric.")
        @Nullable Map<String, String> metricLabels,
    @JsonPropertyDescription(
            "ServiceMonitor for the Prometheus Operator. Applied without a restart.")
        @Nullable ServiceMonitorSpec serviceMonitor,
    @JsonPropertyDescription(
            "PrometheusRule with alerts for the cluster. Applied without a restart.")
        @Nullable PrometheusRuleSpec prometheusRule) {}
