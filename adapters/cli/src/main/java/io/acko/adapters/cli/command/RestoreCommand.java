package io.acko.adapters.cli.command;

import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.RestoreSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates an AerospikeRestore. */
@Command(
    name = "restore",
    description = {
      "Restore a backup into a cluster.",
      "Without --backup or --from, it restores the cluster's last good backup from the store of its schedule."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:requested; with --wait, the records are restored",
      "1:rejected, failed or deleted, or the cluster cannot be read",
      "2:invalid option",
      "5:not finished within --timeout; still requested"
    })
public final class RestoreCommand extends StoreCommand {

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
        "URL of a backup or a store. From a store, the cluster's last good backup is "
            + "restored. Forms:",
        URL_FORMS + "."
      })
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--existing-records",
      paramLabel = "Fail|Keep|Overwrite",
      description =
          "What to do if the cluster already has records. Fail (default) requires empty "
              + "Aerospike namespaces. Keep restores only the missing records. Overwrite also "
              + "replaces the cluster's records with their versions from the backup.")
  private RestoreSpec.ExistingRecords existingRecords = RestoreSpec.ExistingRecords.FAIL;

  @Option(
      names = "--aerospike-namespace",
      paramLabel = "NAME",
      description = "Restore only this Aerospike namespace. Repeatable.")
  private List<String> namespaces = new ArrayList<>();

  @Option(names = "--set", paramLabel = "NAME", description = "Restore only this set. Repeatable.")
  private List<String> sets = new ArrayList<>();

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "Backup to restore, from acko backup list.")
  private Optional<String> backupId = Optional.empty();

  @Mixin private WaitOptions wait = new WaitOptions();

  public RestoreCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    if (Stream.of(backup, from, schedule).flatMap(Optional::stream).count() > 1) {
      throw new UsageException(
          "select the backup with only one of --backup, --from and --schedule");
    }
    // The URL of a backup is the URL of its store, followed by the backup ID. Separate the two.
    Optional<String> url = from.map(text -> text.replaceFirst("/+$", ""));
    Optional<String> id =
        url.map(text -> text.substring(text.lastIndexOf('/') + 1))
            .filter(last -> BackupId.parse(last).isPresent());
    if (id.isPresent() && backupId.isPresent() && !id.equals(backupId)) {
      throw new UsageException(
          "--from and --id name different backups; remove --id, or the ID at the end of the URL");
    }
    Optional<JsonObject> given =
        settingsOf(url.map(text -> id.isEmpty() ? text : text.substring(0, text.lastIndexOf('/'))));
    return new StoredClusterLoader(env, connection, spec.commandLine())
        .read(
            cluster,
            (services, key, _) -> {
              JsonObjectBuilder restore =
                  JsonObject.build().putText("backupId", backupId.or(() -> id));
              return backup.isPresent()
                  ? ofBackup(services, key, restore)
                  : withSettings(
                      given,
                      services,
                      key,
                      settings ->
                          restore(
                              services,
                              key,
                              restore
                                  .put("source", settings.get("destination"))
                                  .putUnlessEmpty("job", RestoreSpec.inheritedJob(settings))));
            });
  }

  /**
   * Restores from an AerospikeBackup. A wrong name is reported here, because the operator would
   * keep waiting for a backup that does not exist.
   */
  private int ofBackup(CliServices services, ClusterKey key, JsonObjectBuilder restore) {
    BackupKey source = new BackupKey(BackupKind.BACKUP, key.namespace(), backup.orElseThrow());
    return switch (services.backups().stored(source)) {
      case ReadResult.Found<JsonObject> _ ->
          restore(services, key, restore.put("backupName", source.name()));
      case ReadResult.NotFound<JsonObject> _ ->
          fail(source + " does not exist; check the name, or give its location with --from");
      case ReadResult.Unknown<JsonObject>(String why) -> fail(source + " cannot be read: " + why);
    };
  }

  private int restore(CliServices services, ClusterKey key, JsonObjectBuilder source) {
    JsonObject fields =
        source
            .put("clusterName", cluster)
            .put("existingRecords", existingRecords.text())
            .putUnlessEmpty("namespaces", JsonArray.ofTexts(namespaces))
            .putUnlessEmpty("sets", JsonArray.ofTexts(sets))
            .build();
    return create(
        services,
        new BackupKey(BackupKind.RESTORE, key.namespace(), name.orElse(generatedName(key))),
        fields,
        wait);
  }
}
