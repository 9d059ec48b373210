package io.acko.adapters.cli.command;

import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupKind;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates an AerospikeBackup. */
@Command(
    name = "backup",
    description = {
      "Back up a cluster now.",
      "Without --to, it uses the destination and Job settings of the cluster's schedule. Retention never deletes this backup."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:requested; with --wait, the backup is complete",
      "1:rejected, failed or deleted, or the cluster cannot be read",
      "2:invalid option",
      "5:not finished within --timeout; still requested"
    })
public final class BackupCommand implements Callable<Integer> {
  private final CliEnvironment env;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "NAME", description = "Name of the AerospikeCluster.")
  private String cluster = "";

  @Option(
      names = "--name",
      paramLabel = "BACKUP",
      description = "Name of the new AerospikeBackup (default: NAME and the time).")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--to",
      paramLabel = "URL",
      description = {"Store that gets the backup:", "s3://BUCKET/PREFIX or pvc://CLAIM/PREFIX."})
  private Optional<String> to = Optional.empty();

  @Option(
      names = "--schedule",
      paramLabel = "SCHEDULE",
      description = "AerospikeBackupSchedule whose settings to use (default: the only one).")
  private Optional<String> schedule = Optional.empty();

  @Mixin private StoreOptions store = new StoreOptions();
  @Mixin private WaitOptions wait = new WaitOptions();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  public BackupCommand(CliEnvironment env) {
    this.env = env;
  }

  @Override
  public Integer call() {
    if (to.isPresent() && schedule.isPresent()) {
      throw new UsageException("--to and --schedule both set the destination; use one of them");
    }
    Optional<BackupDestination> destination = store.parse(to);
    return new StoredClusterLoader(env, connection, spec.commandLine())
        .read(
            cluster,
            (services, key, _) -> {
              BackupRunner runner = new BackupRunner(env, services, key, spec.commandLine());
              return destination.isPresent()
                  ? create(runner, JsonObject.of("destination", destination.get().toJson()))
                  : runner.withSchedule(schedule, "--to", settings -> create(runner, settings));
            });
  }

  private int create(BackupRunner runner, JsonObject settings) {
    return runner.create(
        BackupKind.BACKUP,
        name,
        JsonObject.build()
            .put("destination", settings.get("destination"))
            .put("job", settings.get("job")),
        wait);
  }
}
