package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Min;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Settings of the Jobs that back up and restore. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record BackupJobSpec(
    @JsonPropertyDescription(
            "Image of absctl, which reads and writes the records. The default depends on "
                + "the operator version.")
        @Nullable String absctlImage,
    @JsonPropertyDescription(
            "Image of rclone, which handles checksums, manifests and deletions. The default"
                + " depends on the operator version.")
        @Nullable String rcloneImage,
    @JsonPropertyDescription("Time limit of one attempt in seconds. Defaults to 21600 (6 hours).")
        @Min(1)
        @Nullable Integer activeDeadlineSeconds,
    @JsonPropertyDescription("Number of parallel scans or writers. Defaults to 1.") @Min(1)
        @Nullable Integer parallel,
    @JsonPropertyDescription("Rate limit in records per second. Defaults to none.") @Min(1)
        @Nullable Integer recordsPerSecond,
    @JsonPropertyDescription("Rate limit in MiB per second. Defaults to none.") @Min(1)
        @Nullable Integer bandwidthMiBPerSecond,
    @JsonPropertyDescription("Service account of the pod, for workload identity.")
        @Nullable String serviceAccountName,
    @JsonPropertyDescription("Labels and annotations of the pod.") @Nullable MetadataSpec metadata,
    @JsonPropertyDescription("Resources of each container. The containers run one after the other.")
        @SchemaFrom(type = ResourceRequirements.class)
        @Nullable JsonNode resources,
    @JsonPropertyDescription("Security context of the pod. Its fields replace the defaults.")
        @SchemaFrom(type = PodSecurityContext.class)
        @Nullable JsonNode securityContext,
    @JsonPropertyDescription("Node selector of the pod. Defaults to that of the cluster.")
        @Nullable Map<String, String> nodeSelector,
    @JsonPropertyDescription("Tolerations of the pod. Defaults to those of the cluster.")
        @SchemaFrom(type = Toleration[].class)
        @Nullable JsonNode tolerations,
    @JsonPropertyDescription("Secrets for pulling the images, besides those of the cluster.")
        @SchemaFrom(type = LocalObjectReference[].class)
        @Nullable JsonNode imagePullSecrets,
    @JsonPropertyDescription("Affinity of the pod. Defaults to the node affinity of the cluster.")
        @SchemaFrom(type = FreeForm.class)
        @Nullable JsonNode affinity,
    @JsonPropertyDescription("Further variables for absctl and rclone, such as HTTPS_PROXY.")
        @SchemaFrom(type = EnvVar[].class)
        @Nullable JsonNode env) {}
