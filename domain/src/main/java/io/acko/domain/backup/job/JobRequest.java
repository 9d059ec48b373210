package io.acko.domain.backup.job;

import io.acko.domain.backup.store.BackupHistory;
import io.acko.domain.backup.store.BackupOrigin;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.RestoreSpec.ExistingRecords;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * Describes the task of a Job to its {@link JobStep} containers. They receive it as JSON in an
 * environment variable.
 *
 * @param ownerUid the UID of the resource that has started the Job
 */
public record JobRequest(
    ClusterKey cluster, Uid ownerUid, BackupDestination destination, Rates rates, JobTask task) {

  /** The environment variable that has the {@link #text}. */
  public static final String VARIABLE = "REQUEST";

  /**
   * The version of the data format. Increase it when an image of the previous version would misread
   * the request, the facts or the plan. The CLI and the image that it runs can have different
   * versions.
   */
  private static final int FORMAT = 2;

  /** The parallelism and rate limits of absctl. A rate of 0 means no limit. */
  public record Rates(int parallel, int recordsPerSecond, int bandwidthMiBPerSecond) {}

  static JobRequest of(BackupJob job) {
    BackupJobSettings settings = job.settings();
    Rates rates =
        new Rates(
            settings.parallel(),
            settings.recordsPerSecond().orElse(0),
            settings.bandwidthMiBPerSecond().orElse(0));
    return new JobRequest(job.cluster(), job.owner().uid(), job.destination(), rates, job.task());
  }

  /** Returns the {@link StoreDecisions} for the store contents that the Job has read. */
  StoreDecisions decisions(JobFacts facts, Instant now) {
    return new StoreDecisions(cluster, destination.url(), facts.store(), now);
  }

  /** Returns the request as JSON. */
  String text() {
    return JsonPrinter.print(
        JsonObject.build()
            .put("format", FORMAT)
            .put("namespace", cluster.namespace())
            .put("cluster", cluster.name())
            .put("ownerUid", ownerUid.text())
            .put("destination", json(destination))
            .put("parallel", rates.parallel())
            .put("recordsPerSecond", rates.recordsPerSecond())
            .put("bandwidth", rates.bandwidthMiBPerSecond())
            .put("task", json(task).build())
            .build());
  }

  /** Parses the {@link #text}; empty if it is malformed or has another format. */
  public static Optional<JobRequest> parse(String text) {
    JsonObject json = JsonParser.parse(text).map(JsonValue::asMap).orElse(JsonObject.EMPTY);
    if (json.integer("format").orElse(0) != FORMAT) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new JobRequest(
              new ClusterKey(required(json, "namespace"), required(json, "cluster")),
              new Uid(required(json, "ownerUid")),
              BackupDestination.read(json.map("destination")).orElseThrow(),
              new Rates(
                  number(json, "parallel"),
                  number(json, "recordsPerSecond"),
                  number(json, "bandwidth")),
              task(json.map("task"))));
    } catch (NoSuchElementException | DateTimeParseException _) {
      return Optional.empty();
    }
  }

  private static JsonObject json(BackupDestination destination) {
    return switch (destination) {
      case BackupDestination.S3 s3 ->
          JsonObject.of(
              "s3",
              JsonObject.build()
                  .put("bucket", s3.bucket())
                  .put("prefix", s3.prefix())
                  .putText("endpoint", s3.endpoint())
                  .putText("region", s3.region())
                  .putText("credentialsSecretName", s3.credentialsSecretName())
                  .putText("caSecretName", s3.caSecretName())
                  .build());
      case BackupDestination.Azure azure ->
          JsonObject.of(
              "azure",
              JsonObject.build()
                  .put("container", azure.container())
                  .put("prefix", azure.prefix())
                  .put("endpoint", azure.endpoint())
                  .put("credentialsSecretName", azure.credentialsSecretName())
                  .build());
      case BackupDestination.Pvc pvc ->
          JsonObject.of(
              "pvc",
              JsonObject.build()
                  .put("claimName", pvc.claimName())
                  .put("prefix", pvc.prefix())
                  .build());
    };
  }

  private static JsonObjectBuilder json(JobTask task) {
    return switch (task) {
      case JobTask.Backup backup ->
          ofKind("Backup")
              .put("backupName", backup.backupName())
              .putText("schedule", backup.scheduleName())
              .put("startedAt", backup.startedAt().toString())
              .put("servers", json(backup.servers()))
              .put("namespaces", JsonArray.ofTexts(backup.namespaces()))
              .put("clusterUid", backup.origin().clusterUid().text())
              .put("noLossSince", backup.origin().noLossSince().toString())
              .put("maxDropPercent", backup.origin().maxDropPercent())
              .put("caches", JsonArray.ofTexts(backup.origin().caches()))
              .put("acceptsMissingBins", backup.origin().acceptsMissingBins())
              .putText("restored", backup.restore().map(one -> one.backup().text()))
              .putText("restoredAt", backup.restore().map(one -> one.startedAt().toString()))
              .put("clusterSpec", StoreDecisions.withoutEnvValues("", backup.clusterSpec()));
      case JobTask.Find find -> ofKind("Find").putText("backup", find.backup().map(BackupId::text));
      case JobTask.Restore restore ->
          ofKind("Restore")
              .put("backup", restore.backup().text())
              .put("servers", json(restore.servers()))
              .put("namespaces", JsonArray.ofTexts(restore.namespaces()))
              .put("sets", JsonArray.ofTexts(restore.sets()))
              .put("existingRecords", restore.existingRecords().text());
      case JobTask.ListBackups list ->
          ofKind("List")
              .put("schedule", list.scheduleName())
              .putText("confirm", list.confirm().map(BackupId::text));
      case JobTask.Describe describe ->
          ofKind("Describe")
              .putText("before", describe.before().map(BackupId::text))
              .putText("confirm", describe.confirm().map(BackupId::text));
      case JobTask.Delete delete ->
          ofKind("Delete")
              .put("schedule", delete.scheduleName())
              .put("backups", JobReport.json(delete.backups()));
    };
  }

  private static JobTask task(JsonObject json) {
    return switch (required(json, "kind")) {
      case "Backup" ->
          new JobTask.Backup(
              required(json, "backupName"),
              json.text("schedule"),
              time(json, "startedAt"),
              servers(json.map("servers")),
              json.list("namespaces").texts(),
              new BackupOrigin(
                  new Uid(required(json, "clusterUid")),
                  time(json, "noLossSince"),
                  number(json, "maxDropPercent"),
                  json.list("caches").texts(),
                  json.isTrue("acceptsMissingBins")),
              id(json, "restored")
                  .map(id -> new BackupHistory.Restore(id, time(json, "restoredAt"))),
              json.map("clusterSpec"));
      case "Find" -> new JobTask.Find(id(json, "backup"));
      case "Restore" ->
          new JobTask.Restore(
              id(json, "backup").orElseThrow(),
              servers(json.map("servers")),
              json.list("namespaces").texts(),
              json.list("sets").texts(),
              json.choice("existingRecords", ExistingRecords.values()).orElseThrow());
      case "List" -> new JobTask.ListBackups(required(json, "schedule"), id(json, "confirm"));
      case "Describe" -> new JobTask.Describe(id(json, "before"), id(json, "confirm"));
      case "Delete" ->
          new JobTask.Delete(required(json, "schedule"), JobReport.ids(json.list("backups")));
      default -> throw new NoSuchElementException();
    };
  }

  private static JsonObject json(JobTask.Servers servers) {
    return JsonObject.build()
        .put("nodes", addresses(servers))
        .put("clusterKey", servers.clusterKey())
        .put("image", servers.image())
        .build();
  }

  /** Returns the host and the port of each node. */
  static JsonArray addresses(JobTask.Servers servers) {
    return JsonArray.of(
        servers.nodes().stream()
            .map(
                node ->
                    JsonObject.build().put("host", node.host()).put("port", node.port()).build())
            .toList());
  }

  private static JobTask.Servers servers(JsonObject json) {
    List<JobTask.Node> nodes =
        json.list("nodes").maps().stream()
            .map(node -> new JobTask.Node(required(node, "host"), number(node, "port")))
            .toList();
    return new JobTask.Servers(nodes, required(json, "clusterKey"), required(json, "image"));
  }

  private static JsonObjectBuilder ofKind(String kind) {
    return JsonObject.build().put("kind", kind);
  }

  private static Optional<BackupId> id(JsonObject json, String field) {
    return json.text(field).map(BackupId::new);
  }

  private static Instant time(JsonObject json, String field) {
    return Instant.parse(required(json, field));
  }

  private static int number(JsonObject json, String field) {
    return json.integer(field).orElseThrow();
  }

  private static String required(JsonObject json, String field) {
    return json.text(field).orElseThrow();
  }
}
