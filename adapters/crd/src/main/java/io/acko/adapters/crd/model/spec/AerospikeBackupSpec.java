package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The {@code spec} of an AerospikeBackup. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.clusterName == oldSelf.clusterName",
    message = "clusterName cannot be changed: create a new AerospikeBackup")
public record AerospikeBackupSpec(
    @JsonPropertyDescription("Name of the AerospikeCluster to back up, in the same namespace.")
        @Required
        @Nullable String clusterName,
    @JsonPropertyDescription(
            "Where the backup is stored. Deleting the AerospikeBackup deletes nothing " + "there.")
        @Required
        @ValidationRule(
            value = BackupLocationSpec.UNCHANGED,
            message =
                "bucket, claimName and prefix cannot be changed: create a new AerospikeBackup")
        @Nullable BackupLocationSpec destination,
    @JsonPropertyDescription("Settings of the Jobs.") @Nullable BackupJobSpec job) {}
