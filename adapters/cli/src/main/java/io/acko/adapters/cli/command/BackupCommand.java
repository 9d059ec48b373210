package io.acko.adapters.cli.command;

import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import java.util.Optional;
import picocli.CommandLine;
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
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:requested; with --wait, the backup is complete",
      "1:rejected, failed or deleted, or the cluster cannot be read",
      "2:invalid option",
      "5:not finished within --timeout; still requested"
    })
public final class BackupCommand extends StoreCommand {

  @Parameters(arity = "0..1", paramLabel = "NAME", description = "Name of the AerospikeCluster.")
  private String cluster = "";

  @Option(
      names = "--name",
      paramLabel = "BACKUP",
      description = "Name of the new AerospikeBackup (default: NAME and the time).")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--to",
      paramLabel = "URL",
      description = {"Store that gets the backup:", URL_FORMS + "."})
  private Optional<String> to = Optional.empty();

  @Mixin private WaitOptions wait = new WaitOptions();

  public BackupCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    if (cluster.isEmpty()) {
      throw new UsageException("name the cluster: acko backup NAME");
    }
    Optional<JsonObject> given = settingsOf(to);
    return new StoredClusterLoader(env, connection, spec.commandLine())
        .read(
            cluster,
            (services, key, _) ->
                withSettings(given, services, key, settings -> backUp(services, key, settings)));
  }

  private int backUp(CliServices services, ClusterKey key, JsonObject settings) {
    JsonObject fields =
        JsonObject.build()
            .put("clusterName", cluster)
            .put("destination", settings.get("destination"))
            .put("job", settings.get("job"))
            .build();
    return create(
        services,
        new BackupKey(BackupKind.BACKUP, key.namespace(), name.orElse(generatedName(key))),
        fields,
        wait);
  }

  /**
   * Adds {@code backup list}. Picocli cannot create this subcommand, because its constructor needs
   * the {@link CliEnvironment}.
   */
  @Spec
  void addSubcommand(CommandSpec own) {
    own.addSubcommand("list", new CommandLine(new ListBackupsCommand(env)));
  }
}
