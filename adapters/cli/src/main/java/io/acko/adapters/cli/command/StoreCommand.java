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
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * A subcommand that works on a backup store. The store is given by a URL, or taken from a backup
 * schedule of the cluster.
 */
abstract class StoreCommand extends CliCommand {
  private static final Pattern URL = Pattern.compile("(s3|azure|pvc)://([^/]+)/*(.*?)/*");

  /** For each URL scheme, the spec field that gets the first name after {@code ://}. */
  private static final Map<String, String> ROOT_FIELDS =
      Map.of("s3", "bucket", "azure", "container", "pvc", "claimName");

  static final String URL_FORMS =
      "s3://BUCKET/PREFIX, azure://CONTAINER/PREFIX or pvc://CLAIM/PREFIX";
  private static final DateTimeFormatter SUFFIX =
      DateTimeFormatter.ofPattern("-yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  /** Keeps a generated name within 63 characters. */
  private static final int MAX_PREFIX_LENGTH = 47;

  @Option(
      names = "--schedule",
      paramLabel = "SCHEDULE",
      description = "Schedule whose store and Job settings to use (default: the only one).")
  Optional<String> schedule = Optional.empty();

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "With a URL: the S3-compatible server (default: AWS) or the Azure account.")
  private Optional<String> endpoint = Optional.empty();

  @Option(names = "--region", paramLabel = "REGION", description = "With a URL: the S3 region.")
  private Optional<String> region = Optional.empty();

  @Option(
      names = "--secret",
      paramLabel = "NAME",
      description = "With a URL: the Secret with the credentials.")
  private Optional<String> secret = Optional.empty();

  @Option(
      names = "--ca-secret",
      paramLabel = "NAME",
      description = "With a URL: the Secret with the key ca.crt of a private CA.")
  private Optional<String> caSecret = Optional.empty();

  @Mixin ConnectionOptions connection = new ConnectionOptions();

  StoreCommand(CliEnvironment env) {
    super(env);
  }

  /**
   * Returns the settings for a URL, in the form of a schedule's spec. Throws {@link UsageException}
   * if the URL is malformed, or if an option would have no effect.
   */
  Optional<JsonObject> settingsOf(Optional<String> url) {
    JsonObjectBuilder store =
        JsonObject.build()
            .putText("endpoint", endpoint)
            .putText("region", region)
            .putText("credentialsSecretName", secret)
            .putText("caSecretName", caSecret);
    if (!store.build().isEmpty() && url.filter(text -> !text.startsWith("pvc:")).isEmpty()) {
      throw new UsageException(
          "--endpoint, --region, --secret and --ca-secret apply only to an s3:// or azure:// URL; add one, or remove them");
    }
    if (url.isEmpty()) {
      return Optional.empty();
    }
    if (schedule.isPresent()) {
      throw new UsageException("the URL and --schedule both name a store; use one of them");
    }
    Matcher parts = URL.matcher(url.get());
    if (!parts.matches()) {
      throw new UsageException(url.get() + " is not the URL of a backup store; use " + URL_FORMS);
    }
    store.put(ROOT_FIELDS.getOrDefault(parts.group(1), ""), parts.group(2));
    store.putText("prefix", Optional.of(parts.group(3)).filter(text -> !text.isEmpty()));
    return Optional.of(JsonObject.of("destination", JsonObject.of(parts.group(1), store.build())));
  }

  /**
   * Runs an action with the settings of the store, and returns the exit code.
   *
   * @param given the result of {@link #settingsOf}. If it is empty, the action gets the spec of the
   *     schedule that {@code --schedule} names, or else of the cluster's only schedule
   */
  int withSettings(
      Optional<JsonObject> given,
      CliServices services,
      ClusterKey cluster,
      ToIntFunction<JsonObject> action) {
    if (given.isPresent()) {
      return action.applyAsInt(given.get());
    }
    return switch (services.backups().list(BackupKind.SCHEDULE, cluster)) {
      case Reading.Unknown<List<JsonObject>>(String why) ->
          fail(cluster + " may have schedules, but they cannot be read: " + why);
      case Reading.Known<List<JsonObject>>(var all) -> action.applyAsInt(select(all, cluster));
    };
  }

  private JsonObject select(List<JsonObject> all, ClusterKey cluster) {
    List<String> names = all.stream().map(one -> one.text("metadata", "name").orElse("")).toList();
    int index = schedule.map(names::indexOf).orElse(names.size() == 1 ? 0 : -1);
    if (index >= 0) {
      return all.get(index).map("spec");
    }
    String option = spec.findOption("--to") == null ? "--from " : "--to ";
    throw new UsageException(
        cluster
            + (all.isEmpty() || schedule.isPresent()
                ? " has no AerospikeBackupSchedule" + schedule.map(" "::concat).orElse("")
                : " has several AerospikeBackupSchedules")
            + (all.isEmpty()
                ? "; name the store with " + option + URL_FORMS
                : "; set --schedule to one of: " + String.join(", ", names)));
  }

  /** Returns a resource name that consists of the cluster's name and the current time. */
  String generatedName(ClusterKey cluster) {
    String name = cluster.name();
    return name.substring(0, Math.min(name.length(), MAX_PREFIX_LENGTH))
        + SUFFIX.format(env.time().now());
  }

  /** Creates a backup or restore, waits for it if requested, and returns the exit code. */
  int create(CliServices services, BackupKey key, JsonObject fields, WaitOptions wait) {
    Optional<Duration> timeout = wait.timeout();
    // Read before creating. If the CRD is not installed, both requests fail, but only the error of
    // the read names that cause.
    Optional<String> error =
        services.backups().stored(key) instanceof ReadResult.Unknown<JsonObject>(String why)
            ? Optional.of(why)
            : error(services.backups().create(key, fields));
    if (error.isPresent()) {
      return print(key, new Result(1, "cannot be created: " + error.get()));
    }
    print(key, new Result(0, "is created"));
    ResourceWatcher watcher = new ResourceWatcher(() -> services.backups().stored(key), env.time());
    return wait.isRequested()
        ? print(key, new BackupWaiter(key, out()).await(watcher, timeout))
        : 0;
  }

  static Optional<String> error(StepOutcome outcome) {
    return switch (outcome) {
      case StepOutcome.Done _, StepOutcome.Unchanged _ -> Optional.empty();
      case StepOutcome.Conflict(String why) -> Optional.of(why);
      case StepOutcome.Deferred(String why, _, _) -> Optional.of(why);
      case StepOutcome.Failed(var failure) -> Optional.of(failure.message());
    };
  }

  private int print(BackupKey key, Result result) {
    result.print(key, spec.commandLine(), env.columns());
    return result.exitCode();
  }
}
