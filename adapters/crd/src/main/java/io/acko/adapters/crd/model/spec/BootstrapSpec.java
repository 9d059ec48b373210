package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** Where a new cluster gets its data from. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record BootstrapSpec(
    @JsonPropertyDescription("The destination to which the backups were written.") @Required
        @Nullable BackupLocationSpec restoreFrom,
    @JsonPropertyDescription(
            "The directory of one backup, which must exist. Defaults to the newest complete "
                + "backup, if there is one.")
        @Nullable String backupId,
    @JsonPropertyDescription("Settings of the restore's Jobs.") @Nullable BackupJobSpec job) {}
