package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code spec} of an AerospikeRestore. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.clusterName == oldSelf.clusterName",
    message = "clusterName cannot be changed: create a new AerospikeRestore")
@ValidationRule(
    value =
        "has(self.backupName) == has(oldSelf.backupName) && (!has(self.backupName) || self.backupName == oldSelf.backupName)",
    message = "backupName cannot be changed: create a new AerospikeRestore")
@ValidationRule(
    value = "has(self.source) == has(oldSelf.source)",
    message = "source cannot be changed: create a new AerospikeRestore")
@ValidationRule(
    value =
        "has(self.backupId) == has(oldSelf.backupId) && (!has(self.backupId) || self.backupId == oldSelf.backupId)",
    message = "backupId cannot be changed: create a new AerospikeRestore")
public record AerospikeRestoreSpec(
    @JsonPropertyDescription("Name of the AerospikeCluster to restore into, in the same namespace.")
        @Required
        @Nullable String clusterName,
    @JsonPropertyDescription(
            "Name of an AerospikeBackup in the same namespace. Set either backupName or "
                + "source.")
        @Nullable String backupName,
    @JsonPropertyDescription(
            "Where the backup is stored. Use this field instead of backupName if the "
                + "AerospikeBackup no longer exists.")
        @ValidationRule(
            value = BackupLocationSpec.UNCHANGED,
            message =
                "bucket, claimName and prefix cannot be changed: create a new AerospikeRestore")
        @Nullable BackupLocationSpec source,
    @JsonPropertyDescription(
            "The directory of one backup at the source, as in status.backup.id. Defaults to"
                + " the last good backup of the cluster.")
        @Nullable String backupId,
    @JsonPropertyDescription(
            "If true, the restore succeeds and restores nothing when the source has no "
                + "complete backup. An unreachable store is always a failure.")
        @Nullable Boolean allowNoBackup,
    @JsonPropertyDescription(
            "What to do if the cluster already has records. Fail (the default) requires "
                + "empty Aerospike namespaces. Keep restores only the missing records. Overwrite "
                + "also replaces the cluster's records with their versions from the backup. No "
                + "record is deleted.")
        @Nullable String existingRecords,
    @JsonPropertyDescription("Aerospike namespaces to restore. Defaults to all in the backup.")
        @Nullable List<String> namespaces,
    @JsonPropertyDescription("Sets to restore. Defaults to all records.")
        @Nullable List<String> sets,
    @JsonPropertyDescription("Settings of the Jobs.") @Nullable BackupJobSpec job) {}
