package io.acko.domain.reconcile.report;

import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.spec.ShellWord;
import java.util.List;
import java.util.stream.Collectors;

/** The commands that a cluster and its schedule both offer for an unconfirmed backup. */
public final class ScheduleCommands {
  private ScheduleCommands() {}

  /**
   * Returns the command that restores the missing records from the last good backup. It also brings
   * back the records that were deleted since, so it covers no more namespaces than it has to.
   *
   * @param namespaces the Aerospike namespaces that may lack records; empty for all
   */
  public static String restore(BackupResource.Schedule schedule, List<String> namespaces) {
    return "acko restore %s -n %s --schedule %s%s --existing-records Keep"
        .formatted(
            ShellWord.of(schedule.clusterName()),
            schedule.cluster().namespace(),
            schedule.metadata().name(),
            namespaces.stream()
                .map(name -> " --aerospike-namespace " + ShellWord.of(name))
                .collect(Collectors.joining()));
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
