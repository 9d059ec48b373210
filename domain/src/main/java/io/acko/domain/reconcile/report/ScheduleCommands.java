package io.acko.domain.reconcile.report;

import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.spec.ShellWord;

/** The commands that a cluster and its schedule both offer for an unconfirmed backup. */
public final class ScheduleCommands {
  private ScheduleCommands() {}

  /** Returns the command that restores the missing records from the last good backup. */
  public static String restore(BackupResource.Schedule schedule) {
    return "acko restore %s -n %s --schedule %s --existing-records Keep"
        .formatted(
            ShellWord.of(schedule.clusterName()),
            schedule.cluster().namespace(),
            schedule.metadata().name());
  }

  /** Returns the command that declares the data of a backup to be right. */
  public static String confirm(BackupResource.Schedule schedule, String backupId) {
    return "kubectl annotate --overwrite aerospikebackupschedule %s -n %s %s=%s"
        .formatted(
            schedule.metadata().name(),
            schedule.cluster().namespace(),
            BackupScheduleSpec.CONFIRM,
            ShellWord.of(backupId));
  }
}
