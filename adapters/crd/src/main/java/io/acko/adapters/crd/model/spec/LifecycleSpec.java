package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Deletion protection, canary restarts, downgrades, hibernation, refills, preflight, lost pods. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record LifecycleSpec(
    @JsonPropertyDescription(
            "The minor server version, such as \"8.1\", to which a cluster with persistent "
                + "storage may be downgraded. Without it, such a change of the image is rejected. "
                + "Keep it until the rolling restart has completed.")
        @Nullable String allowDowngradeTo,
    @JsonPropertyDescription(
            "Aerospike namespaces whose records may be lost at any time. No node drain, restart, scale-down "
                + "or other change waits to protect them, as if acko.io/allow-data-loss always named them.")
        @Nullable List<String> cacheNamespaces,
    @JsonPropertyDescription(
            "Protect the cluster from deletion. The webhook denies the request; without "
                + "the webhook, pods and PVCs are kept until this is false. Defaults to false.")
        @Nullable Boolean deletionProtection,
    @JsonPropertyDescription(
            "Pause each rolling restart after the first pod until you approve it with the"
                + " acko.io/approve-canary annotation; the DisruptionBlocked condition shows "
                + "the value to set. Failed pods are still replaced, and dynamic configuration "
                + "changes still apply to all pods. Defaults to false.")
        @Nullable Boolean canary,
    @JsonPropertyDescription(
            "Stop all pods and keep the PVCs and Services. When set to false again, the "
                + "cluster resumes with its data and previous size. Rejected if a namespace "
                + "would lose data, unless the acko.io/allow-data-loss annotation allows that for this change. "
                + "Defaults to false.")
        @Nullable Boolean hibernated,
    @JsonPropertyDescription(
            "If the other pods have no room to copy the records of a pod that is restarted or evicted, "
                + "they hold migrations until it is back or the copy would fit. Some records have one running "
                + "copy meanwhile. With 0s, such a restart or eviction waits for room instead. Another value, "
                + "such as 30m, is a deadline after which the pods copy anyway, which can stop writes. "
                + "By default there is no deadline.")
        @Nullable String maxMigrationHold,
    @JsonPropertyDescription(
            "The speed of migrations during restarts, drains and scaling. Auto raises it for data in memory "
                + "and up to 1 GiB on disk, Fast raises it further and for all storage, and Unchanged never does. "
                + "It is never raised if aerospikeConfig sets migrate-threads, migrate-max-num-incoming or "
                + "migrate-sleep. Defaults to Auto.")
        @SchemaFrom(type = SchemaEnums.MigrationSpeed.class)
        @Nullable String migrationSpeed,
    @JsonPropertyDescription(
            "What happens to the stored records of a pod that the operator restarts. With Keep, "
                + "the server reads them again, which can bring deleted records back. With Refill, "
                + "the pod returns empty and is filled from the other replicas; this requires a "
                + "replication factor of at least 2. Defaults to Keep.")
        @SchemaFrom(type = SchemaEnums.OnPlannedRestart.class)
        @Nullable String onPlannedRestart,
    @JsonPropertyDescription(
            "Test a new image, static configuration or container in a short-lived pod "
                + "with scratch storage before any pod is restarted, and restart a pod only if its replacement would be admitted and "
                + "could be scheduled. If false, a bad change, a quota or a policy stops "
                + "the rolling restart after it has cost one pod. Defaults to true.")
        @Nullable Boolean preflight,
    @JsonPropertyDescription(
            "Replace a pod once its Kubernetes node has been unreachable for this long, such as 5m, "
                + "and the other Aerospike nodes are stable and hold every record. PVCs of "
                + "storage.localStorageClasses are deleted with the pod; other PVCs and hostPath volumes "
                + "require the out-of-service taint on the node. By default, no pod is replaced.")
        @Nullable String replaceLostPodsAfter) {}
