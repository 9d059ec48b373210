package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The seed Service of type LoadBalancer. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record LoadBalancerSpec(
    @JsonPropertyDescription("Additional annotations for the Service.")
        @Nullable Map<String, String> annotations,
    @JsonPropertyDescription("Additional labels for the Service.")
        @Nullable Map<String, String> labels,
    @JsonPropertyDescription(
            "Whether external traffic is routed to pods on any Kubernetes node (Cluster) "
                + "or only on the receiving one (Local). Defaults to Local, which keeps the "
                + "client's address, or to Cluster for a cluster that ACKO or release 0.1.0 created.")
        @SchemaFrom(type = SchemaEnums.ExternalTrafficPolicy.class)
        @Nullable String externalTrafficPolicy,
    @JsonPropertyDescription("Port of the Service.") @Default("3000") @Min(1) @Max(65535)
        @Nullable Integer port,
    @JsonPropertyDescription("Target port on the pods.") @Default("3000") @Min(1) @Max(65535)
        @Nullable Integer targetPort,
    @JsonPropertyDescription("CIDR ranges that may connect. Required; 0.0.0.0/0 admits everyone.")
        @Nullable List<String> loadBalancerSourceRanges) {}
