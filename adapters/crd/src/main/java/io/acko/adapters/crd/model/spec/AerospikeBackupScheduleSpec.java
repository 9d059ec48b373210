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
            "IANA time zone of the schedule, for example Europe/Berlin. Defaults to UTC. A time"
                + " that daylight saving skips gets no backup that day.")
        @Nullable String timeZone,
    @JsonPropertyDescription("Whether the schedule neither creates nor deletes backups.")
        @Nullable Boolean suspend,
    @JsonPropertyDescription(
            "A backup of this schedule that exceeds either limit is deleted from the store "
                + "after a newer one has completed. The newest is never deleted. By default all "
                + "are kept.")
        @Nullable RetentionSpec retention,
    @JsonPropertyDescription("Settings of the Jobs for backups and retention.")
        @Nullable BackupJobSpec job) {}
