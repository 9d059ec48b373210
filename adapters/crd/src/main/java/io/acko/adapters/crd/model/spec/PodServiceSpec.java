package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import org.jspecify.annotations.Nullable;

/** Settings of the per-pod Services. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record PodServiceSpec(
    @JsonPropertyDescription(
            "Additional labels and annotations. The operator's own labels take "
                + "precedence. Applied without a restart.")
        @Nullable MetadataSpec metadata,
    @JsonPropertyDescription(
            "Type of the Services. NodePort and LoadBalancer expose the pods outside the "
                + "Kubernetes cluster, and require an ipBlock in networkPolicyConfig.allowedClients. "
                + "Defaults to ClusterIP.")
        @SchemaFrom(type = SchemaEnums.ServiceType.class)
        @Nullable String serviceType) {}
