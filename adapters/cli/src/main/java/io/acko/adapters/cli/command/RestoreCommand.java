package io.acko.adapters.cli.command;

import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.RestoreSpec;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates an AerospikeRestore. */
@Command(
    name = "restore",
    description = {
      "Restore a backup into a cluster.",
      "Select the backup with --backup, --from or --schedule. Without --overwrite, the Aerospike namespaces must be empty."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:requested; with --wait, the records are restored",
      "1:rejected, failed or deleted, or the cluster cannot be read",
      "2:invalid option",
      "5:not finished within --timeout; still requested"
    })
public final class RestoreCommand implements Callable<Integer> {
  private final CliEnvironment env;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NAME", description = "Name of the AerospikeCluster to write to.")
  private String cluster = "";

  @Option(
      names = "--name",
      paramLabel = "RESTORE",
      description = "Name of the new AerospikeRestore (default: NAME and the time).")
  private Optional<String> name = Optional.empty();

  @Option(names = "--backup", paramLabel = "BACKUP", description = "AerospikeBackup to restore.")
  private Optional<String> backup = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "URL",
      description = {
        "A backup, or a store to use its newest backup:",
        "s3://BUCKET/PREFIX or pvc://CLAIM/PREFIX."
      })
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--schedule",
      paramLabel = "SCHEDULE",
      description = "Restore the newest backup at the destination of this schedule of the cluster.")
  private Optional<String> schedule = Optional.empty();

  @Option(
      names = "--overwrite",
      description = "Replace existing records with those in the backup. Other records stay.")
  private boolean overwrite;

  @Mixin private StoreOptions store = new StoreOptions();
  @Mixin private WaitOptions wait = new WaitOptions();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  public RestoreCommand(CliEnvironment env) {
    this.env = env;
  }

  @Override
  public Integer call() {
    if (Stream.of(backup, from, schedule).flatMap(Optional::stream).count() != 1) {
      throw new UsageException(
          "select the backup with exactly one of --backup, --from and --schedule");
    }
    Optional<String> url = from.map(text -> text.replaceFirst("/+$", ""));
    Optional<String> id =
        url.map(text -> text.substring(text.lastIndexOf('/') + 1))
            .filter(last -> BackupId.parse(last).isPresent());
    Optional<BackupDestination> source =
        store.parse(
            url.map(text -> id.isEmpty() ? text : text.substring(0, text.lastIndexOf('/'))));
    return new StoredClusterLoader(env, connection, spec.commandLine())
        .read(
            cluster,
            (services, key, _) -> {
              BackupRunner runner = new BackupRunner(env, services, key, spec.commandLine());
              JsonObjectBuilder restore = JsonObject.build().put("overwrite", overwrite);
              if (source.isPresent()) {
                return create(
                    runner, restore.put("source", source.get().toJson()).putText("backupId", id));
              }
              if (backup.isPresent()) {
                return ofBackup(services, key, runner, restore);
              }
              return runner.withSchedule(
                  schedule,
                  "--from",
                  settings ->
                      create(
                          runner,
                          restore
                              .put("source", settings.get("destination"))
                              .put("job", RestoreSpec.inheritedJob(settings))));
            });
  }

  /** The operator would wait for a backup that does not exist, so a wrong name is reported here. */
  private int ofBackup(
      CliServices services, ClusterKey key, BackupRunner runner, JsonObjectBuilder restore) {
    BackupKey source = new BackupKey(BackupKind.BACKUP, key.namespace(), backup.orElseThrow());
    return switch (services.backups().stored(source)) {
      case ReadResult.Found<JsonObject> _ ->
          create(runner, restore.put("backupName", source.name()));
      case ReadResult.NotFound<JsonObject> _ ->
          runner.fail(source, "does not exist; check the name, or give its location with --from");
      case ReadResult.Unknown<JsonObject>(String why) ->
          runner.fail(source, "cannot be read: " + why);
    };
  }

  private int create(BackupRunner runner, JsonObjectBuilder restore) {
    return runner.create(BackupKind.RESTORE, name, restore, wait);
  }
}
