package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Settings of the ServiceMonitor. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ServiceMonitorSpec(
    @JsonPropertyDescription("Create the ServiceMonitor. Defaults to false.")
        @Nullable Boolean enabled,
    @JsonPropertyDescription("Scrape interval. Defaults to 30s.") @Nullable String interval,
    @JsonPropertyDescription(
            "Additional labels, for example to match the serviceMonitorSelector of Prometheus.")
        @Nullable Map<String, String> labels) {}
