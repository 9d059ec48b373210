package io.acko.domain.backup.job;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.RestoreSpec;

/**
 * Writes the configuration files of absctl, Aerospike's tool for backup and restore. The Jobs use
 * files instead of command-line arguments, so that an Azure account key never appears on a command
 * line.
 */
final class AbsctlConfig {
  static final String DEFAULT_REGION = "us-east-1";

  private static final int WRITE_ATTEMPTS = 10;

  private final JobRequest request;
  private final String root;
  private final JobTask.Servers servers;

  /**
   * The files of one namespace.
   *
   * @param directory the directory of the files, relative to the destination's prefix; empty if
   *     they are directly below the prefix
   */
  record Files(String namespace, String directory, boolean compressed) {
    static Files of(BackupId backup, String namespace) {
      return new Files(namespace, backup + "/" + namespace, /* compressed= */ true);
    }

    /** Returns whether a path, relative to the prefix, is directly in the directory. */
    boolean contains(String path) {
      String parent = path.substring(0, path.lastIndexOf('/') + 1);
      return parent.equals(directory) || parent.equals(directory + "/");
    }
  }

  /**
   * @param root the directory that holds the backups: a prefix in a bucket, or a path on a mounted
   *     PVC
   */
  AbsctlConfig(JobRequest request, String root, JobTask.Servers servers) {
    this.request = request;
    this.root = root;
    this.servers = servers;
  }

  String backup(Files files) {
    return text("backup", files, withRates().put("compact", true));
  }

  /**
   * Returns the configuration that prints the records of a namespace uncompressed, for {@link
   * NilBins}. Binary values stay in base64, so that only strings can contain a line break.
   */
  String binCheck(String namespace) {
    JsonObject options =
        withRates()
            .put("namespace", namespace)
            .put("output-file", "-")
            .put("no-indexes", true)
            .put("no-udfs", true)
            .build();
    return common() + line("backup", options);
  }

  /** Returns the configuration for a run that validates the files, and writes nothing. */
  String validation(Files files) {
    return text("restore", files, JsonObject.build().put("validate", true));
  }

  /**
   * Returns the configuration that restores the UDFs and indexes of a namespace from their checked
   * copy in {@code plan/}.
   */
  String definitions(String namespace) {
    JsonObject options =
        JsonObject.build()
            .put("namespace", namespace)
            .put("input-file", "plan/" + JobPlan.asbFile(namespace))
            .put("parallel", 1)
            .put("retry-max-attempts", WRITE_ATTEMPTS)
            .build();
    return common() + line("restore", options);
  }

  /**
   * Returns the configuration that restores the records. It skips UDFs and indexes, because absctl
   * would copy their names into info commands without checking them.
   */
  String restore(Files files, JobTask.Restore task) {
    boolean overwrite = task.existingRecords() == RestoreSpec.ExistingRecords.OVERWRITE;
    return text(
        "restore",
        files,
        withRates()
            .put("no-generation", true)
            .put("retry-max-attempts", WRITE_ATTEMPTS)
            .put(overwrite ? "replace" : "unique", true)
            .put("no-indexes", true)
            .put("no-udfs", true)
            .putUnlessEmpty("set-list", JsonArray.ofTexts(task.sets())));
  }

  private JsonObjectBuilder withRates() {
    JobRequest.Rates rates = request.rates();
    return JsonObject.build()
        .put("parallel", rates.parallel())
        .put("records-per-second", rates.recordsPerSecond())
        .put("bandwidth", rates.bandwidthMiBPerSecond());
  }

  private String text(String command, Files files, JsonObjectBuilder options) {
    String directory = root.isEmpty() ? files.directory() : root + "/" + files.directory();
    options.put("namespace", files.namespace());
    options.put("directory", directory.isEmpty() ? "/" : directory);
    return common()
        + line("compression", JsonObject.of("compress", files.compressed() ? "ZSTD" : "NONE"))
        + line(command, options.build())
        + store();
  }

  private String common() {
    return line("app", JsonObject.of("log-json", JsonValue.of(true)))
        + line("cluster", JsonObject.of("seeds", JobRequest.addresses(servers)));
  }

  /**
   * Returns the section for the backup store. It must be last in the file, because {@code
   * absctl.sh} appends the Azure account and its key to it.
   */
  private String store() {
    return switch (request.destination()) {
      case BackupDestination.S3 s3 ->
          line(
              "aws",
              JsonObject.of(
                  "s3",
                  JsonObject.build()
                      .put("bucket-name", s3.bucket())
                      .put("region", s3.region().orElse(DEFAULT_REGION))
                      .putText("endpoint-override", s3.endpoint())
                      .build()));
      case BackupDestination.Azure azure ->
          "azure:\n  blob:\n"
              + line("    container-name", JsonValue.of(azure.container()))
              + line("    endpoint", JsonValue.of(azure.endpoint()));
      case BackupDestination.Pvc _ -> "";
    };
  }

  /** Returns one line of YAML. The value is written as JSON, which is also valid YAML. */
  private static String line(String key, JsonValue value) {
    return key + ": " + JsonPrinter.print(value) + "\n";
  }
}
