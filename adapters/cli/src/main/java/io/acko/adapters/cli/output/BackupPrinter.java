package io.acko.adapters.cli.output;

import io.acko.adapters.ui.text.RelativeTime;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Describes the backups, restores and schedules of a cluster. */
public final class BackupPrinter {
  private static final int NEWEST = 3;

  private BackupPrinter() {}

  /** Returns the reason and message of a resource's {@code Ready} condition. */
  public static String state(JsonObject object) {
    return object.map("status").list("conditions").maps().stream()
        .filter(one -> one.text("type").equals(Optional.of(ConditionType.READY.text())))
        .map(one -> one.text("reason").orElse("") + ": " + one.text("message").orElse(""))
        .findAny()
        .orElse("the operator has not written a status yet");
  }

  /**
   * Describes the last backup. Its age counts from its start, because later writes may be missing
   * from the backup.
   */
  static String last(ClusterStatus status, Instant now) {
    return status
        .lastBackup()
        .map(
            backup ->
                "%s%s, started %s, at %s"
                    .formatted(
                        backup.name(),
                        backup.isUnconfirmed(status) ? " (UNCONFIRMED: it may lack records)" : "",
                        RelativeTime.of(backup.startTime(), now),
                        backup.location()))
        .orElse("none completed");
  }

  /**
   * Prints all schedules, and the newest backups and restores. An older backup or restore is
   * printed only if it has not finished.
   */
  static void print(Reading<List<JsonObject>> resources, Instant now, TextWriter out) {
    switch (resources) {
      case Reading.Unknown<List<JsonObject>>(String why) -> {
        out.blank();
        out.item("backups  ", "unknown: " + why);
      }
      case Reading.Known<List<JsonObject>>(List<JsonObject> all) -> {
        table(BackupKind.SCHEDULE, "schedule", all, now, out);
        table(BackupKind.BACKUP, "backup", all, now, out);
        table(BackupKind.RESTORE, "restore", all, now, out);
      }
    }
  }

  private static void table(
      BackupKind kind, String title, List<JsonObject> all, Instant now, TextWriter out) {
    List<JsonObject> newestFirst =
        all.stream()
            .filter(one -> one.text("kind").equals(Optional.of(kind.kind())))
            .sorted(Comparator.comparing(BackupPrinter::created).reversed())
            .toList();
    boolean schedule = kind == BackupKind.SCHEDULE;
    List<List<String>> rows = new ArrayList<>();
    for (JsonObject one : newestFirst) {
      BackupPhase phase = BackupPhase.of(one.text("status", "phase").orElse(""));
      boolean finished = phase == BackupPhase.COMPLETED || phase == BackupPhase.FAILED;
      if (rows.size() < NEWEST || !finished) {
        Optional<String> time =
            schedule ? one.text("status", "nextScheduleTime") : Optional.of(created(one));
        rows.add(
            List.of(
                one.text("metadata", "name").orElse(""),
                schedule ? one.text("spec", "schedule").orElse("") : phase.text(),
                time.map(at -> RelativeTime.of(at, now)).orElse("-"),
                state(one)));
      }
    }
    int omitted = newestFirst.size() - rows.size();
    if (!rows.isEmpty()) {
      rows.addFirst(
          List.of(title, schedule ? "cron" : "phase", schedule ? "next" : "created", "reason"));
      out.blank();
      out.table("", rows);
    }
    if (omitted > 0) {
      String namespace = newestFirst.getFirst().text("metadata", "namespace").orElse("");
      out.line(
          "and %d older; list them with: kubectl get %s -n %s"
              .formatted(omitted, kind.plural(), namespace));
    }
  }

  private static String created(JsonObject object) {
    return object.text("metadata", "creationTimestamp").orElse("");
  }
}
