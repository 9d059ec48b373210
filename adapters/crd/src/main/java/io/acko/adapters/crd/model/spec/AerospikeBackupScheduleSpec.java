package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The {@code spec} of an AerospikeBackupSchedule. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.clusterName == oldSelf.clusterName",
    message = "clusterName cannot be changed: create a new AerospikeBackupSchedule")
public record AerospikeBackupScheduleSpec(
    @JsonPropertyDescription("Name of the AerospikeCluster to back up, in the same namespace.")
        @Required
        @Nullable String clusterName,
    @JsonPropertyDescription(
            "Where the backups are stored. Deleting the schedule deletes nothing there.")
        @Required
        @Nullable BackupLocationSpec destination,
    @JsonPropertyDescription("Cron expression with five fields, for example 0 2 * * *.") @Required
        @Nullable String schedule,
    @JsonPropertyDescription(
            "IANA time zone of the schedule, for example Europe/Berlin. Defaults to UTC. If "
                + "a change to daylight saving time skips the scheduled time, there is no backup "
                + "that day.")
        @Nullable String timeZone,
    @JsonPropertyDescription("If true, the schedule creates no backups and deletes no old backups.")
        @Nullable Boolean suspend,
    @JsonPropertyDescription(
            "When to delete the old backups of this schedule. After a new backup has "
                + "completed, the backups that exceed maxCount or maxAgeDays are deleted from the "
                + "store. The last good backup is never deleted. By default, all backups are "
                + "kept.")
        @Nullable RetentionSpec retention,
    @JsonPropertyDescription("Settings of the Jobs for backups and retention.")
        @Nullable BackupJobSpec job) {}
