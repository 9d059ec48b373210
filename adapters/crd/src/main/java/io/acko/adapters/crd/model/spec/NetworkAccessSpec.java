package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The addresses that the Aerospike nodes advertise. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record NetworkAccessSpec(
    @JsonPropertyDescription(
            "Address advertised to clients: the pod IP (pod), the Kubernetes node's "
                + "internal IP (hostInternal), its external IP or that of the pod's "
                + "LoadBalancer (hostExternal), or the Kubernetes node's acko.io/access-address"
                + " annotation (configuredIP).")
        @Default("pod")
        @SchemaFrom(type = SchemaEnums.AddressType.class)
        @Nullable String accessType,
    @JsonPropertyDescription(
            "Alternate address advertised to clients, with the same values as accessType."
                + " configuredIP reads the acko.io/alternate-access-address annotation.")
        @Default("pod")
        @SchemaFrom(type = SchemaEnums.AddressType.class)
        @Nullable String alternateAccessType,
    @JsonPropertyDescription(
            "Address for traffic between Aerospike nodes. Accepted for compatibility with"
                + " ACKO; has no effect.")
        @Default("pod")
        @SchemaFrom(type = SchemaEnums.AddressType.class)
        @Nullable String fabricType,
    @JsonPropertyDescription(
            "Additional networks for the access address. Accepted for compatibility with "
                + "ACKO; has no effect.")
        @Nullable List<String> customAccessNetworkNames,
    @JsonPropertyDescription(
            "Additional networks for the alternate address. Accepted for compatibility "
                + "with ACKO; has no effect.")
        @Nullable List<String> customAlternateAccessNetworkNames,
    @JsonPropertyDescription(
            "Additional networks for fabric traffic. Accepted for compatibility with "
                + "ACKO; has no effect.")
        @Nullable List<String> customFabricNetworkNames) {}
