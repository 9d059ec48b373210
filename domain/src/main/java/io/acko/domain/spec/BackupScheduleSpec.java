package io.acko.domain.spec;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.Optional;

/**
 * The spec of an AerospikeBackupSchedule.
 *
 * @param backup {@code clusterName}, {@code destination} and {@code job}: the spec of each backup
 * @param schedule a cron expression with five fields
 * @param timeZone an IANA time zone; UTC by default
 * @param suspend whether the schedule neither creates nor deletes backups
 * @param document the spec as the user wrote it
 */
public record BackupScheduleSpec(
    BackupSpec backup,
    String schedule,
    String timeZone,
    boolean suspend,
    Retention retention,
    JsonObject document) {

  /** Label of an AerospikeBackup: the name of the schedule whose retention may delete it. */
  public static final String LABEL = PersistedKey.BACKUP_SCHEDULE.key();

  /**
   * Annotation of a schedule. If a backup has far fewer records than an earlier one, the user
   * confirms that this is expected by setting the annotation to the backup's ID. See {@link
   * Retention}.
   */
  public static final String CONFIRM = PersistedKey.CONFIRM_BACKUP.key();

  /** The tolerated drop in the number of records, in percent, if no schedule sets a valid value. */
  public static final int DEFAULT_MAX_RECORD_DROP_PERCENT = 33;

  /**
   * {@code spec.retention}. A backup that exceeds {@code maxCount} or {@code maxAge} is deleted,
   * unless it is the last good backup or a restore still needs it. Nothing is deleted while the
   * newest backup waits for confirmation.
   *
   * @param maxCount the number of complete backups to keep
   * @param maxAge {@code maxAgeDays}: the age at which a backup is deleted
   * @param maxRecordDropPercent how far the number of records in an Aerospike namespace may drop,
   *     in percent of the number in an earlier backup. After a larger drop, the user must confirm
   *     the new backup
   * @param acceptMissingBins whether a backup is good although it lacks bins that the backup tool
   *     cannot read
   */
  public record Retention(
      Optional<Integer> maxCount,
      Optional<Duration> maxAge,
      int maxRecordDropPercent,
      boolean acceptMissingBins) {}

  /** Parses a spec that has not been validated. */
  public static BackupScheduleSpec read(JsonObject spec) {
    JsonObject retention = spec.map("retention");
    return new BackupScheduleSpec(
        BackupSpec.read(
            JsonObject.build()
                .put("clusterName", spec.get("clusterName"))
                .put("destination", spec.get("destination"))
                .put("job", spec.get("job"))
                .build()),
        spec.text("schedule").orElse(""),
        spec.nonEmptyText("timeZone").orElse("UTC"),
        spec.isTrue("suspend"),
        new Retention(
            retention.integer("maxCount"),
            retention.integer("maxAgeDays").map(Duration::ofDays),
            retention
                .integer("maxRecordDropPercent")
                .filter(percent -> percent >= 0 && percent <= 100)
                .orElse(DEFAULT_MAX_RECORD_DROP_PERCENT),
            retention.isTrue("acceptMissingBins")),
        spec);
  }
}
