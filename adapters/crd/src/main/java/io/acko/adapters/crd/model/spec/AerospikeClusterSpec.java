package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The {@code spec} of an AerospikeCluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "!has(self.overrides) || has(self.templateRef)",
    message =
        "spec.overrides is set but spec.templateRef is not: set spec.templateRef.name"
            + " or remove spec.overrides",
    fieldPath = ".overrides")
@ValidationRule(
    value = "has(self.templateRef) || (has(self.size) && self.size >= 1)",
    message =
        "spec.size is missing or 0 and spec.templateRef is not set: set spec.size to "
            + "a value from 1 to 8")
@ValidationRule(
    value = "has(self.templateRef) || (has(self.image) && self.image != '')",
    message =
        "spec.image is empty and spec.templateRef is not set: set spec.image, for "
            + "example to docker.io/library/aerospike:ce-8.2.0.2")
@ValidationRule(
    value = StorageCelRules.LOCAL_CLASSES,
    message = StorageCelRules.LOCAL_CLASSES_MESSAGE,
    fieldPath = ".storage")
@ValidationRule(
    value = StorageCelRules.ONE_SOURCE,
    message = StorageCelRules.ONE_SOURCE_MESSAGE,
    fieldPath = ".storage")
@ValidationRule(
    value = StorageCelRules.ABSOLUTE_PATH,
    message = StorageCelRules.ABSOLUTE_PATH_MESSAGE,
    fieldPath = ".storage")
public record AerospikeClusterSpec(
    @JsonPropertyDescription(
            "Total number of Aerospike pods across all racks, 1 to 8. If unset or 0, the "
                + "template's size is used. A cluster with records gets fewer new pods at a time "
                + "than it has replicas. A scale-down removes one pod at a time. A "
                + "HorizontalPodAutoscaler needs a value above 0; kubectl scale sets it.")
        @SpecReplicas
        // The API server cannot serve the scale subresource of a resource without this field.
        @Default("0")
        @Min(0)
        @Max(8)
        @Nullable Integer size,
    @JsonPropertyDescription(
            "Aerospike server image, also used for the operator's init container. A "
                + "change causes a rolling restart.")
        @Nullable String image,
    @JsonPropertyDescription(
            "Aerospike server configuration, rendered to aerospike.conf. A change causes "
                + "a rolling restart, unless enableDynamicConfigUpdate is true and all changed "
                + "parameters are dynamic.")
        @SchemaFrom(type = FreeForm.class)
        @Nullable JsonNode aerospikeConfig,
    @JsonPropertyDescription(
            "Volumes of each pod, and how they are initialized and deleted. Existing PVCs"
                + " can be expanded, but their storage class cannot change.")
        @Nullable StorageSpec storage,
    @JsonPropertyDescription(
            "Racks, with one StatefulSet each. Racks control where the pods are scheduled. "
                + "All replicas of a record can be in one rack, unless the rack has fewer pods "
                + "than there are replicas. If unset, the cluster has one rack with ID 0.")
        @Nullable RackConfigSpec rackConfig,
    @JsonPropertyDescription(
            "Addresses that the Aerospike nodes advertise to clients and to each other. "
                + "Changing an advertised address causes a rolling restart.")
        @Nullable NetworkAccessSpec aerospikeNetworkPolicy,
    @JsonPropertyDescription("Pod customization: resources, scheduling, sidecars and metadata.")
        @Nullable PodCustomSpec podSpec,
    @JsonPropertyDescription(
            "Accepted for compatibility with ACKO. Has no effect, because Community Edition has no users or roles.")
        @Nullable AccessControlSpec aerospikeAccessControl,
    @JsonPropertyDescription("Prometheus exporter sidecar, ServiceMonitor and PrometheusRule.")
        @Nullable MonitoringSpec monitoring,
    @JsonPropertyDescription("Network policy for the cluster's pods.")
        @Nullable NetworkPolicySpec networkPolicyConfig,
    @JsonPropertyDescription(
            "Bandwidth limits, set as pod annotations for the CNI bandwidth plugin.")
        @Nullable BandwidthSpec bandwidthConfig,
    @JsonPropertyDescription(
            "Apply changes of dynamic parameters to the running Aerospike nodes without a"
                + " restart. Defaults to true, unless the spec has a canary or maintenance windows, or the cluster was created before release 0.3.0.")
        @Nullable Boolean enableDynamicConfigUpdate,
    @JsonPropertyDescription(
            "Maximum number of pods to restart at the same time. Defaults to 1. A batch of "
                + "several pods must be smaller than the replication factor, so a higher value "
                + "has no effect with two replicas.")
        @SchemaFrom(type = Integer.class)
        @Min(1)
        @Nullable Long rollingUpdateBatchSize,
    @JsonPropertyDescription(
            "Do not create a PodDisruptionBudget (PDB), and delete the existing one. "
                + "Defaults to false.")
        @Nullable Boolean disablePDB,
    @JsonPropertyDescription(
            "Number or percentage of pods that the PDB allows to be evicted at the same "
                + "time. The default is the smallest replication factor minus 1, but at least 1. "
                + "A higher value is lowered to that default. The PDB allows no evictions while "
                + "the cluster is unstable.")
        @SchemaFrom(type = IntOrString.class)
        @Nullable JsonNode maxUnavailable,
    @JsonPropertyDescription(
            "Pause reconciliation. Spec changes are not applied until this is false. "
                + "Defaults to false.")
        @Nullable Boolean paused,
    @JsonPropertyDescription(
            "Services that give clients outside the Kubernetes cluster a seed address.")
        @Nullable SeedsFinderSpec seedsFinderServices,
    @JsonPropertyDescription(
            "Names of Kubernetes nodes that must not run this cluster's pods. Pods on "
                + "these nodes are moved one at a time.")
        @Nullable List<String> k8sNodeBlockList,
    @JsonPropertyDescription("On-demand operation, such as a pod restart. At most one entry.")
        @Size(max = 1)
        @Nullable List<OperationSpec> operations,
    @JsonPropertyDescription("Admission warnings to suppress.")
        @Nullable ValidationPolicySpec validationPolicy,
    @JsonPropertyDescription(
            "Additional metadata for the headless Service. Applied without a restart.")
        @Nullable HeadlessServiceSpec headlessService,
    @JsonPropertyDescription(
            "If set, even to an empty object, each pod gets its own Service. Removing the"
                + " field deletes these Services.")
        @Nullable PodServiceSpec podService,
    @JsonPropertyDescription("Accepted for compatibility with ACKO; has no effect.")
        @Nullable Boolean enableRackIDOverride,
    @JsonPropertyDescription(
            "AerospikeClusterTemplate that supplies the values of unset fields. The "
                + "template is copied to status.templateSnapshot once; the "
                + "acko.io/resync-template annotation copies it again. If the cluster has never "
                + "run and cannot start, a changed template is copied without the annotation.")
        @Nullable TemplateReferenceSpec templateRef,
    @JsonPropertyDescription("Values that override those of the template. Requires templateRef.")
        @Nullable AerospikeClusterTemplateSpec overrides,
    @JsonPropertyDescription(
            "Retry and circuit breaker settings for failed reconciles. Unset fields use "
                + "the operator's settings. Applied without a restart.")
        @Nullable CircuitBreakerSpec circuitBreaker,
    @JsonPropertyDescription(
            "Time windows in which ready pods may be restarted or removed. If empty, this"
                + " is allowed at any time. Failed pods are replaced outside the windows too.")
        @Size(max = 16)
        @Nullable List<MaintenanceWindowSpec> maintenanceWindows,
    @JsonPropertyDescription("Deletion protection, canary restarts and hibernation.")
        @Nullable LifecycleSpec lifecycle,
    @JsonPropertyDescription(
            "Restore a backup when the cluster is created, by default its last good backup. "
                + "If the store has no backup, the cluster starts empty. The cluster is not Ready "
                + "until the restore has ended.")
        @Nullable BootstrapSpec bootstrap) {}
