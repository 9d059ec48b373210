package io.acko.domain.backup.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupSummary;
import io.acko.domain.status.RecordCounts;
import io.acko.domain.status.UnconfirmedBackup;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * Writes and parses the termination message with which a Job's container passes its {@link
 * JobResult} to the operator. A success is JSON. A failure has the form {@code REASON MESSAGE},
 * which a shell script can write too.
 *
 * <p>The kubelet divides 12 KiB equally among the containers of a pod, and cuts each message to its
 * share. The size limits in this class still fit if two more containers are injected into the pod.
 */
public final class JobReport {
  /** The most IDs in {@link JobResult.Listed#complete}. */
  static final int MAX_LISTED = 17;

  /** The most IDs in {@link JobResult.Listed#kept}. */
  static final int MAX_KEPT_LISTED = 5;

  /** The most characters of JSON for all {@link JobResult.Described#rows} together. */
  static final int MAX_ROWS_LENGTH = 2350;

  private static final int MAX_WARNING_BYTES = 750;

  private JobReport() {}

  /** Returns the termination message. */
  public static String text(JobResult result) {
    return switch (result) {
      case JobResult.BackedUp(var backup) -> print("BackedUp", withBackup(backup));
      case JobResult.BinsMissing(var backup) -> print("BinsMissing", withBackup(backup));
      case JobResult.Found(var backup) -> print("Found", withBackup(backup));
      case JobResult.NoBackup _ -> print("NoBackup", JsonObject.build());
      case JobResult.Restored(var namespaces, var warnings) ->
          print(
              "Restored",
              JsonObject.build()
                  .putUnlessEmpty("namespaces", namespaces.stream().map(JobReport::json).toList())
                  .put("warnings", fitting(warnings)));
      case JobResult.Listed listed ->
          print(
              "Listed",
              JsonObject.build()
                  .put("completeCount", listed.completeCount())
                  .put("complete", json(listed.complete()))
                  .putText("unconfirmed", listed.unconfirmed().map(UnconfirmedBackup::text))
                  .putUnlessEmpty(
                      "counts",
                      listed.unconfirmed().stream()
                          .flatMap(one -> one.counts().stream())
                          .map(JobReport::json)
                          .toList())
                  .put("kept", json(listed.kept())));
      case JobResult.Described(int count, var rows) ->
          print(
              "Described",
              JsonObject.build()
                  .put("count", count)
                  .putUnlessEmpty("rows", rows.stream().map(JsonArray::ofTexts).toList()));
      case JobResult.Deleted(var skipped) ->
          print("Deleted", JsonObject.build().put("skipped", json(skipped)));
      case JobResult.Failed(Failure failure) -> failure.reason().text() + " " + failure.message();
    };
  }

  /** Parses the message of a container that has succeeded; empty if it is malformed. */
  static Optional<JobResult> parseSuccess(String message) {
    JsonObject report =
        JsonParser.parse(message.strip()).map(JsonValue::asMap).orElse(JsonObject.EMPTY);
    try {
      return Optional.of(success(report));
    } catch (NoSuchElementException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** Parses the message of a container that has failed; empty if it names no reason. */
  static Optional<JobResult> parseFailure(String message) {
    String[] words = message.strip().split(" ", 2);
    FailureReason reason = FailureReason.of(words[0]);
    if (words.length < 2 || reason == FailureReason.UNEXPECTED) {
      return Optional.empty();
    }
    return Optional.of(failed(reason, words[1]));
  }

  /**
   * Returns a failure. Its message often ends with a quotation from absctl, the store or the
   * kubelet, whose full stop is dropped, because the message of a failure is a clause.
   */
  static JobResult failed(FailureReason reason, String message) {
    return new JobResult.Failed(new Failure.PodFailed(reason, message.replaceFirst("\\.$", "")));
  }

  static JobResult jobFailed(String message) {
    return failed(FailureReason.JOB_FAILED, message);
  }

  private static JobResult success(JsonObject report) {
    return switch (field(report, "result")) {
      case "BackedUp" -> new JobResult.BackedUp(backup(report.map("backup")));
      case "BinsMissing" -> new JobResult.BinsMissing(backup(report.map("backup")));
      case "Found" -> new JobResult.Found(backup(report.map("backup")));
      case "NoBackup" -> new JobResult.NoBackup();
      case "Restored" ->
          new JobResult.Restored(
              report.list("namespaces").maps().stream().map(JobReport::restored).toList(),
              report.list("warnings").texts());
      case "Listed" ->
          new JobResult.Listed(
              report.integer("completeCount").orElseThrow(),
              ids(report.list("complete")),
              unconfirmed(report),
              ids(report.list("kept")));
      case "Described" ->
          new JobResult.Described(
              report.integer("count").orElseThrow(),
              report.list("rows").items().stream().map(row -> row.asList().texts()).toList());
      case "Deleted" -> new JobResult.Deleted(ids(report.list("skipped")));
      default -> throw new NoSuchElementException();
    };
  }

  private static String print(String result, JsonObjectBuilder fields) {
    return JsonPrinter.print(fields.put("result", result).build());
  }

  private static JsonArray fitting(List<String> warnings) {
    List<String> shown = new ArrayList<>();
    int bytes = 0;
    for (String warning : warnings) {
      bytes += JsonPrinter.print(JsonValue.of(warning)).getBytes(UTF_8).length + 1;
      if (bytes > MAX_WARNING_BYTES) {
        shown.add("There are " + (warnings.size() - shown.size()) + " more warnings");
        break;
      }
      shown.add(warning);
    }
    return JsonArray.ofTexts(shown);
  }

  private static JsonObjectBuilder withBackup(BackupSummary backup) {
    List<JsonObject> namespaces =
        backup.namespaces().stream()
            .map(
                one ->
                    JsonObject.build()
                        .put("name", one.name())
                        .put("records", one.records())
                        .put("dataBytes", one.dataBytes())
                        .build())
            .toList();
    return JsonObject.build()
        .put(
            "backup",
            JsonObject.build()
                .put("id", backup.id().text())
                .put("serverVersion", backup.serverVersion())
                .put("sizeBytes", backup.sizeBytes())
                .putUnlessEmpty("namespaces", namespaces)
                .put("warnings", fitting(backup.warnings()))
                .build());
  }

  private static BackupSummary backup(JsonObject json) {
    List<BackupSummary.Namespace> namespaces =
        json.list("namespaces").maps().stream()
            .map(
                one ->
                    new BackupSummary.Namespace(
                        field(one, "name"), number(one, "records"), number(one, "dataBytes")))
            .toList();
    return new BackupSummary(
        json.has("id", BackupId.PLAIN.text())
            ? BackupId.PLAIN
            : BackupId.parse(field(json, "id")).orElseThrow(),
        /* location= */ "",
        field(json, "serverVersion"),
        namespaces.stream().mapToLong(BackupSummary.Namespace::records).sum(),
        number(json, "sizeBytes"),
        namespaces,
        json.list("warnings").texts());
  }

  private static JsonObject json(JobResult.RestoredNamespace one) {
    return JsonObject.build()
        .put("name", one.name())
        .put("written", one.written())
        .put("expired", one.expired())
        .put("existed", one.existed())
        .build();
  }

  private static JobResult.RestoredNamespace restored(JsonObject one) {
    return new JobResult.RestoredNamespace(
        field(one, "name"), number(one, "written"), number(one, "expired"), number(one, "existed"));
  }

  static JsonArray json(List<BackupId> ids) {
    return JsonArray.ofTexts(ids.stream().map(BackupId::text).toList());
  }

  private static Optional<UnconfirmedBackup> unconfirmed(JsonObject report) {
    List<RecordCounts> counts =
        report.list("counts").items().stream().map(JobReport::counts).toList();
    return UnconfirmedBackup.parse(field(report, "unconfirmed"), counts)
        .map(
            one ->
                new UnconfirmedBackup(
                    BackupId.parse(one.id().text()).orElseThrow(), one.state(), counts));
  }

  /** Returns the counts without the names of their fields, for which the message has no room. */
  private static JsonArray json(RecordCounts counts) {
    return JsonArray.of(
        List.of(
            JsonValue.of(counts.namespace()),
            JsonValue.of(counts.records()),
            JsonValue.of(counts.earlierRecords()),
            JsonValue.of(counts.missing())));
  }

  private static RecordCounts counts(JsonValue json) {
    Iterator<String> values = json.asList().texts().iterator();
    return new RecordCounts(
        values.next(),
        Long.parseLong(values.next()),
        Long.parseLong(values.next()),
        Long.parseLong(values.next()));
  }

  static List<BackupId> ids(JsonArray json) {
    return json.texts().stream().map(id -> BackupId.parse(id).orElseThrow()).toList();
  }

  private static long number(JsonObject object, String name) {
    return Long.parseLong(field(object, name));
  }

  private static String field(JsonObject object, String name) {
    return object.text(name).orElse("");
  }
}
