package io.acko.domain.backup.job;

import static io.acko.domain.manifest.ManifestFragments.envFromField;
import static io.acko.domain.manifest.ManifestFragments.labels;
import static io.acko.domain.manifest.ManifestFragments.mount;
import static io.acko.domain.manifest.ManifestFragments.readOnlyMount;
import static io.acko.domain.manifest.ManifestFragments.strings;
import static io.acko.domain.manifest.ManifestFragments.volume;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.ManifestFragments;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a Job that accesses a backup store. Its containers run one after the other, and the Job
 * never retries: each attempt is a new Job (ADR 0082).
 */
public final class JobManifest {
  private static final String SCRATCH = "scratch";
  private static final String BACKUPS = "backups";
  private static final String CA = "store-ca";
  private static final String DEFAULT_REGION = "us-east-1";

  /** An unreachable store fails the attempt within minutes; the operator retries with backoff. */
  private static final Map<String, String> RCLONE_OPTIONS =
      Map.of(
          "RCLONE_CONFIG", "/dev/null",
          "RCLONE_CONTIMEOUT", "10s",
          "RCLONE_TIMEOUT", "60s",
          "RCLONE_LOW_LEVEL_RETRIES", "3",
          "RCLONE_RETRIES", "1");

  private final BackupJob job;
  private final BackupJobSettings settings;

  private JobManifest(BackupJob job) {
    this.job = job;
    this.settings = job.settings();
  }

  /** Returns the Job. */
  public static JsonObject of(BackupJob job) {
    return new JobManifest(job).build();
  }

  private JsonObject build() {
    Map<String, String> labels =
        Map.of(
            ObjectNames.NAME_LABEL,
            ObjectNames.JOB_APPLICATION,
            ObjectNames.MANAGED_BY_LABEL,
            ObjectNames.MANAGER,
            BackupJob.OWNER_UID_LABEL,
            job.owner().uid().text());
    String apiVersion = ObjectKind.AEROSPIKE_CLUSTER.apiVersion();
    JsonObject owner =
        JsonObject.build()
            .put("apiVersion", apiVersion)
            .put("kind", job.owner().kind())
            .put("name", job.owner().name())
            .put("uid", job.owner().uid().text())
            .put("controller", true)
            .build();
    JsonObject podMetadata =
        JsonObject.build()
            .put("labels", JsonObject.ofTexts(labels(settings.metadata().labels(), labels)))
            .putUnlessEmpty("annotations", settings.metadata().annotations())
            .build();
    return JsonObject.build()
        .put("apiVersion", "batch/v1")
        .put("kind", "Job")
        .put(
            "metadata",
            JsonObject.build()
                .put("name", job.name())
                .put("namespace", job.cluster().namespace())
                .put("labels", JsonObject.ofTexts(labels))
                .putUnlessEmpty(
                    "ownerReferences", job.owner().kind().isEmpty() ? List.of() : List.of(owner))
                .build())
        .put(
            "spec",
            JsonObject.build()
                .put("backoffLimit", 0)
                .put("activeDeadlineSeconds", settings.deadline().toSeconds())
                .put("template", JsonObject.of("metadata", podMetadata).with("spec", pod()))
                .build())
        .build();
  }

  private JsonObject pod() {
    List<JsonObject> containers = containers();
    List<JsonObject> volumes = new ArrayList<>();
    volumes.add(volume(SCRATCH, "emptyDir", JsonObject.EMPTY));
    if (job.destination() instanceof BackupDestination.Pvc pvc) {
      volumes.add(
          volume(BACKUPS, "persistentVolumeClaim", JsonObject.of("claimName", pvc.claimName())));
    }
    caSecret()
        .ifPresent(name -> volumes.add(volume(CA, "secret", JsonObject.of("secretName", name))));
    return JsonObject.build()
        .put("restartPolicy", "Never")
        // The shell ignores SIGTERM, and an interrupted attempt has nothing to save.
        .put("terminationGracePeriodSeconds", 1)
        // Workload identity injects a token of its own.
        .put("automountServiceAccountToken", false)
        // The variables of a Service named rclone would be read as options.
        .put("enableServiceLinks", false)
        .putText("serviceAccountName", settings.serviceAccountName())
        .put(
            "securityContext",
            DefaultSecurityContext.ofJobPod(job.openShift()).overlaidBy(settings.securityContext()))
        .putUnlessEmpty("nodeSelector", settings.nodeSelector())
        .putUnlessEmpty("tolerations", settings.tolerations())
        .putUnlessEmpty("imagePullSecrets", settings.imagePullSecrets())
        .putUnlessEmpty("affinity", settings.affinity())
        .putUnlessEmpty("initContainers", containers.subList(0, containers.size() - 1))
        .put("containers", JsonArray.of(containers.getLast()))
        .put("volumes", JsonArray.of(volumes))
        .build();
  }

  /** Returns the Secret with the CA of the store. */
  private Optional<String> caSecret() {
    return job.destination() instanceof BackupDestination.S3 s3
        ? s3.caSecretName()
        : Optional.empty();
  }

  private List<JsonObject> containers() {
    return switch (job.task()) {
      case JobTask.Backup backup -> backup(backup);
      case JobTask.Find(Optional<BackupId> id) ->
          List.of(rclone("find-backup", JobScripts.FIND, Map.of("BACKUP_ID", text(id))));
      case JobTask.Restore restore -> restore(restore);
      case JobTask.ListBackups(String schedule, var confirm) ->
          List.of(
              rclone(
                  "list-backups",
                  JobScripts.LIST,
                  Map.of("OWNER_FILE", ownerFile(schedule), "CONFIRM", text(confirm))));
      case JobTask.Describe(var before, var confirm) ->
          List.of(
              rclone(
                  "describe-backups",
                  JobScripts.DESCRIBE,
                  Map.of(
                      "BEFORE",
                      before.map(BackupId::text).orElse("end"),
                      "CONFIRM",
                      text(confirm))));
      case JobTask.Delete(String schedule, List<BackupId> ids) ->
          List.of(
              rclone(
                  "delete-backups",
                  JobScripts.DELETE,
                  Map.of(
                      "OWNER_FILE", ownerFile(schedule),
                      "BACKUP_IDS",
                          ids.stream().map(BackupId::text).collect(Collectors.joining(" ")))));
    };
  }

  private List<JsonObject> backup(JobTask.Backup backup) {
    JsonObject source =
        JsonObject.build()
            .put("namespace", job.cluster().namespace())
            .put("backupName", backup.backupName())
            .putText("scheduleName", backup.scheduleName())
            .put("startTime", backup.startedAt().toString())
            .put("clusterName", job.cluster().name())
            .put("clusterKey", backup.servers().clusterKey())
            .put("clusterSpec", StoreDecisions.withoutEnvValues("", backup.clusterSpec()))
            .build();
    Map<String, String> input = input(backup.servers(), backup.namespaces());
    input.put("ID_PREFIX", BackupId.prefix(backup.startedAt(), backup.backupName()));
    input.put("OWNER_FILE", ownerFile(backup.scheduleName().orElse(job.owner().uid().text())));

    var lineage = backup.origin();
    var restore = backup.restore();
    Map<String, String> manifest = new TreeMap<>();
    manifest.put("SOURCE", JsonPrinter.print(source));
    manifest.put("CLUSTER_UID", lineage.clusterUid().text());
    manifest.put("NO_LOSS_SINCE", lineage.noLossSince().toString());
    manifest.put("CACHES", String.join(" ", lineage.caches()));
    manifest.put("RESTORED_ID", text(restore.map(one -> one.backup())));
    manifest.put(
        "RESTORED_AT", restore.map(one -> BackupId.prefix(one.startedAt(), "")).orElse(""));
    return List.of(
        rclone("check-store", JobScripts.PREPARE, input),
        absctl("back-up", JobScripts.BACK_UP, input),
        server("check-cluster", JobScripts.CHECK_CLUSTER, input, backup.servers()),
        rclone("write-manifest", JobScripts.WRITE_MANIFEST, manifest));
  }

  private List<JsonObject> restore(JobTask.Restore restore) {
    Map<String, String> input = input(restore.servers(), restore.namespaces());
    input.put("BACKUP_ID", restore.backup().text());
    input.put("SETS", String.join(",", restore.sets()));
    input.put("EXISTING_RECORDS", restore.existingRecords().text());
    return List.of(
        rclone("verify-checksums", JobScripts.VERIFY, input),
        server("prepare-cluster", JobScripts.PREPARE_CLUSTER, input, restore.servers()),
        absctl("restore", JobScripts.RESTORE, input));
  }

  private static Map<String, String> input(JobTask.Servers servers, List<String> namespaces) {
    return new TreeMap<>(
        Map.of(
            "NODES",
            addresses(servers.nodes()),
            "CLUSTER_KEY",
            servers.clusterKey(),
            "NAMESPACES",
            String.join(" ", namespaces)));
  }

  private JsonObject server(
      String name, String script, Map<String, String> input, JobTask.Servers servers) {
    return container(name, servers.image(), strings("bash", "-c", script), input, false);
  }

  private static String text(Optional<BackupId> id) {
    return id.map(BackupId::text).orElse("");
  }

  /** The name is unambiguous, because a Kubernetes namespace has no dot. */
  private String ownerFile(String schedule) {
    return "owner." + job.cluster().namespace() + "." + schedule;
  }

  private JsonObject rclone(String name, String script, Map<String, String> input) {
    Map<String, String> variables = new TreeMap<>(input);
    variables.putAll(RCLONE_OPTIONS);
    switch (job.destination()) {
      case BackupDestination.S3 s3 -> {
        variables.put("STORE", path(":s3:" + s3.bucket(), s3.prefix()));
        variables.put("RCLONE_S3_PROVIDER", s3.endpoint().isPresent() ? "Other" : "AWS");
        variables.put("RCLONE_S3_REGION", s3.region().orElse(DEFAULT_REGION));
        variables.put("RCLONE_S3_ENV_AUTH", "true");
        // Otherwise rclone creates a missing bucket.
        variables.put("RCLONE_S3_NO_CHECK_BUCKET", "true");
        // With SSE-KMS an ETag is not the MD5. The manifest has a checksum of its own.
        variables.put("RCLONE_IGNORE_CHECKSUM", "true");
        s3.endpoint().ifPresent(endpoint -> variables.put("RCLONE_S3_ENDPOINT", endpoint));
      }
      case BackupDestination.Azure azure -> {
        variables.put("STORE", path(":azureblob:" + azure.container(), azure.prefix()));
        variables.put("RCLONE_AZUREBLOB_ENDPOINT", azure.endpoint());
        variables.put("RCLONE_AZUREBLOB_NO_CHECK_CONTAINER", "true");
      }
      case BackupDestination.Pvc pvc -> variables.put("STORE", path("/" + BACKUPS, pvc.prefix()));
    }
    return container(name, settings.rcloneImage(), strings("sh", "-c", script), variables, true);
  }

  private JsonObject absctl(String name, String script, Map<String, String> input) {
    Map<String, String> variables = new TreeMap<>(input);
    String format = "--log-json --compress ZSTD";
    switch (job.destination()) {
      case BackupDestination.S3 s3 -> {
        variables.put("DIRECTORY", s3.prefix().isEmpty() ? "" : s3.prefix() + "/");
        format +=
            " --s3-bucket-name "
                + s3.bucket()
                + " --s3-region "
                + s3.region().orElse(DEFAULT_REGION)
                + flag("--s3-endpoint-override", s3.endpoint());
        // Older gateways reject the checksum trailers that the AWS SDK sends by default.
        s3.endpoint()
            .ifPresent(_ -> variables.put("AWS_REQUEST_CHECKSUM_CALCULATION", "when_required"));
      }
      case BackupDestination.Azure azure -> {
        variables.put("DIRECTORY", azure.prefix().isEmpty() ? "" : azure.prefix() + "/");
        format += " --azure-container-name " + azure.container();
        format += " --azure-endpoint " + azure.endpoint();
      }
      case BackupDestination.Pvc pvc ->
          variables.put("DIRECTORY", path("/" + BACKUPS, pvc.prefix()) + "/");
    }
    variables.put("FORMAT_FLAGS", format);
    variables.put(
        "RATE_FLAGS",
        "--parallel "
            + settings.parallel()
            + flag("--records-per-second", settings.recordsPerSecond())
            + flag("--bandwidth", settings.bandwidthMiBPerSecond()));
    return container(name, settings.absctlImage(), strings("sh", "-c", script), variables, true);
  }

  private JsonObject container(
      String name, String image, JsonArray command, Map<String, String> input, boolean usesStore) {
    Map<String, String> variables = new TreeMap<>(input);
    variables.put("SCRATCH", "/" + SCRATCH);
    variables.put("REPORT", "/dev/termination-log");
    variables.put("URL", job.destination().url());
    variables.put("KIND", job.destination().url().split(":")[0]);
    variables.put("CLUSTER", job.cluster().namespace() + "/" + job.cluster().name());
    // Go reads this directory in addition to the bundle of the image.
    caSecret().ifPresent(_ -> variables.put("SSL_CERT_DIR", "/" + CA));
    List<JsonObject> env = new ArrayList<>();
    // Unescaped, the kubelet would replace $(NAME) in the cluster's spec with a variable.
    variables.forEach(
        (key, value) ->
            env.add(JsonObject.ofTexts(Map.of("name", key, "value", value.replace("$", "$$")))));
    env.add(envFromField("POD_UID", "metadata.uid"));
    List<JsonObject> mounts = new ArrayList<>(List.of(mount(SCRATCH, "/" + SCRATCH)));
    if (usesStore) {
      env.addAll(settings.env().maps());
      caSecret().ifPresent(_ -> mounts.add(readOnlyMount(CA, "/" + CA)));
      switch (job.destination()) {
        case BackupDestination.S3 s3 ->
            s3.credentialsSecretName()
                .ifPresent(
                    secret ->
                        env.addAll(keys(secret, "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")));
        case BackupDestination.Azure azure ->
            env.addAll(
                keys(azure.credentialsSecretName(), "AZURE_STORAGE_ACCOUNT", "AZURE_STORAGE_KEY"));
        case BackupDestination.Pvc _ ->
            mounts.add(
                job.task() instanceof JobTask.Backup
                        || job.task() instanceof JobTask.Delete
                        || !input.getOrDefault("CONFIRM", "").isEmpty()
                    ? mount(BACKUPS, "/" + BACKUPS)
                    : readOnlyMount(BACKUPS, "/" + BACKUPS));
      }
    }
    return ManifestFragments.container(name, image)
        .put("command", command)
        .put("env", JsonArray.of(env))
        .put("volumeMounts", JsonArray.of(mounts))
        .put("resources", settings.resources())
        .put("securityContext", DefaultSecurityContext.ofJobContainer())
        .build();
  }

  private static List<JsonObject> keys(String secret, String... keys) {
    return Stream.of(keys)
        .map(
            key ->
                JsonObject.of("name", key)
                    .with(
                        "valueFrom",
                        JsonObject.of(
                            "secretKeyRef",
                            JsonObject.ofTexts(Map.of("name", secret, "key", key)))))
        .toList();
  }

  private static String addresses(List<JobTask.Node> nodes) {
    return nodes.stream()
        .map(node -> node.host() + ":" + node.port())
        .collect(Collectors.joining(","));
  }

  private static String path(String root, String prefix) {
    return prefix.isEmpty() ? root : root + "/" + prefix;
  }

  private static String flag(String name, Optional<?> value) {
    return value.map(present -> " " + name + " " + present).orElse("");
  }
}
