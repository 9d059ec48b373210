package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a new cluster gets its data from. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record BootstrapSpec(
    @JsonPropertyDescription("The destination to which the backups were written.") @Required
        @Nullable BackupLocationSpec restoreFrom,
    @JsonPropertyDescription(
            "The directory of one backup, which must exist. Defaults to the last good "
                + "backup of a cluster with this name and namespace, if there is one.")
        @Nullable String backupId,
    @JsonPropertyDescription("Aerospike namespaces to restore. Defaults to all in the backup.")
        @Nullable List<String> namespaces,
    @JsonPropertyDescription("Sets to restore. Defaults to all records.")
        @Nullable List<String> sets,
    @JsonPropertyDescription("Settings of the restore's Jobs.") @Nullable BackupJobSpec job) {}
