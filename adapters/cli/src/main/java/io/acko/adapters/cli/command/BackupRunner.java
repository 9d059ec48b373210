package io.acko.adapters.cli.command;

import io.acko.adapters.cli.command.ResourceWatcher.Result;
import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine;

/** Creates an AerospikeBackup or an AerospikeRestore, and optionally waits for its result. */
final class BackupRunner {
  private static final DateTimeFormatter SUFFIX =
      DateTimeFormatter.ofPattern("-yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  /** Keeps a generated name within 63 characters. */
  private static final int MAX_PREFIX_LENGTH = 47;

  private final CliEnvironment env;
  private final CliServices services;
  private final ClusterKey cluster;
  private final CommandLine line;

  BackupRunner(CliEnvironment env, CliServices services, ClusterKey cluster, CommandLine line) {
    this.env = env;
    this.services = services;
    this.cluster = cluster;
    this.line = line;
  }

  /**
   * Passes the spec of a schedule of the cluster to an action, and returns its exit code.
   *
   * @param name empty for the cluster's only schedule
   * @param urlOption the option that names the store without a schedule
   */
  int withSchedule(Optional<String> name, String urlOption, Function<JsonObject, Integer> action) {
    return switch (services.backups().list(BackupKind.SCHEDULE, cluster)) {
      case Reading.Unknown<List<JsonObject>>(String why) ->
          fail(cluster, "may have schedules, but they cannot be read: " + why);
      case Reading.Known<List<JsonObject>>(List<JsonObject> all) ->
          action.apply(select(all, name, urlOption).map("spec"));
    };
  }

  private JsonObject select(List<JsonObject> all, Optional<String> name, String urlOption) {
    List<JsonObject> matching =
        all.stream().filter(one -> name.isEmpty() || name.get().equals(name(one))).toList();
    if (matching.size() == 1) {
      return matching.getFirst();
    }
    throw new UsageException(
        cluster
            + (matching.isEmpty()
                ? " has no AerospikeBackupSchedule" + name.map(text -> " " + text).orElse("")
                : " has several AerospikeBackupSchedules")
            + (all.isEmpty()
                ? "; name the store with " + urlOption + " s3://BUCKET/PREFIX or pvc://CLAIM/PREFIX"
                : "; set --schedule to one of: "
                    + String.join(", ", all.stream().map(BackupRunner::name).toList())));
  }

  private static String name(JsonObject object) {
    return object.text("metadata", "name").orElse("");
  }

  /**
   * Creates the resource and returns the exit code.
   *
   * @param name empty for the cluster's name and the time
   * @param spec without {@code clusterName}
   */
  int create(BackupKind kind, Optional<String> name, JsonObjectBuilder spec, WaitOptions wait) {
    Optional<Duration> timeout = wait.timeout();
    BackupKey key = new BackupKey(kind, cluster.namespace(), name.orElseGet(this::generatedName));
    // Names a missing CRD, which the response to a create does not.
    if (services.backups().stored(key) instanceof ReadResult.Unknown<JsonObject>(String why)) {
      return notCreated(key, why);
    }
    return switch (services
        .backups()
        .create(key, spec.put("clusterName", cluster.name()).build())) {
      case StepOutcome.Done _, StepOutcome.Unchanged _ -> {
        print(key, new Result(0, "is created"));
        yield wait.isRequested() ? await(key, timeout) : 0;
      }
      case StepOutcome.Conflict(String why) -> notCreated(key, why);
      case StepOutcome.Deferred(String why, _, _) -> notCreated(key, why);
      case StepOutcome.Failed(var failure) -> notCreated(key, failure.message());
    };
  }

  private String generatedName() {
    String name = cluster.name();
    return name.substring(0, Math.min(name.length(), MAX_PREFIX_LENGTH))
        + SUFFIX.format(env.time().now());
  }

  private int await(BackupKey key, Optional<Duration> timeout) {
    return print(
        key,
        new BackupWaiter(key, line.getOut())
            .await(new ResourceWatcher(() -> services.backups().stored(key), env.time()), timeout));
  }

  private int notCreated(BackupKey key, String why) {
    return fail(key, "cannot be created: " + why);
  }

  /** Prints an error and returns its exit code. */
  int fail(Object subject, String message) {
    return print(subject, new Result(1, message));
  }

  private int print(Object subject, Result result) {
    result.print(subject, line, env.columns());
    return result.exitCode();
  }
}
