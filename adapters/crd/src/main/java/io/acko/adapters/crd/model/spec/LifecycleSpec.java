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
                + "storage may be downgraded. Without this field, a downgrade to an earlier minor "
                + "version is rejected. Keep the field until the rolling restart has completed.")
        @Nullable String allowDowngradeTo,
    @JsonPropertyDescription(
            "Aerospike namespaces whose records may be lost at any time. No node drain, "
                + "restart, scale-down or other change waits to protect these records. This is "
                + "the permanent form of the acko.io/allow-data-loss annotation.")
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
            "Time limit for a hold, which is a pause of migrations. While a pod is "
                + "restarted or evicted, the other pods normally copy its records. If they have "
                + "no room, they hold migrations until the pod is back or the records would fit. "
                + "During a hold, some records may have only one running copy. By default, a hold "
                + "has no time limit. With a value such as 30m, the pods start copying after that "
                + "time, which can stop writes. 0s forbids holds, so the restart or pod eviction "
                + "waits for room instead.")
        @Nullable String maxMigrationHold,
    @JsonPropertyDescription(
            "How fast partitions migrate. With Auto, each pod raises the speed in steps, and lowers it "
                + "when a disk falls behind or requests become slower. Fast accepts slower requests. Unchanged "
                + "keeps the configured speed. The speed is never raised if aerospikeConfig sets "
                + "migrate-threads, migrate-max-num-incoming or migrate-sleep. Defaults to Auto.")
        @SchemaFrom(type = SchemaEnums.MigrationSpeed.class)
        @Nullable String migrationSpeed,
    @JsonPropertyDescription(
            "What happens to the stored records of a pod that the operator restarts. With Keep, "
                + "the server reads them again, which can bring deleted records back. With Refill, "
                + "the pod returns empty and is filled from the other replicas; this requires a "
                + "replication factor of at least 2. Without a value, a pod with data files returns empty after any restart, if the other pods can hold every replica. An "
                + "explicit Keep turns that off. It also turns off the problem DeletedRecordsMayHaveReturned, and the "
                + "operator then repeats no truncation.")
        @SchemaFrom(type = SchemaEnums.OnPlannedRestart.class)
        @Nullable String onPlannedRestart,
    @JsonPropertyDescription(
            "Run two checks before a restart. First, the operator tests a new image, static "
                + "configuration or container in a temporary pod with empty storage. Second, it "
                + "restarts a pod only if Kubernetes would admit and could schedule the "
                + "replacement. If false, a bad change, a quota or an admission policy can take "
                + "down one pod before the rolling restart stops. Defaults to true.")
        @Nullable Boolean preflight,
    @JsonPropertyDescription(
            "Replace a pod once its Kubernetes node has been unreachable for this long, "
                + "such as 5m. The other Aerospike nodes must be stable and hold every record. "
                + "PVCs of storage.localStorageClasses are deleted with the pod. A pod with other "
                + "PVCs or with hostPath volumes is replaced only if its Kubernetes node has the "
                + "out-of-service taint. By default, no pod is replaced.")
        @Nullable String replaceLostPodsAfter) {}
