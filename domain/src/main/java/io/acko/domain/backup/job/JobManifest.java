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
import io.acko.domain.json.JsonValue;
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
  private static final String DEFAULT_REGION = "us-east-1";

  /** Without requests, the kubelet would evict the pod before all others. */
  private static final JsonObject DEFAULT_RESOURCES =
      JsonObject.of("requests", JsonObject.ofTexts(Map.of("cpu", "100m", "memory", "256Mi")));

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
            BackupJob.APPLICATION,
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
                .put("namespace", job.namespace())
                .put("labels", JsonObject.ofTexts(labels))
                .put("ownerReferences", JsonArray.of(owner))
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
        .putUnlessEmpty("imagePullSecrets", imagePullSecrets())
        .putUnlessEmpty("initContainers", containers.subList(0, containers.size() - 1))
        .put("containers", JsonArray.of(containers.getLast()))
        .put("volumes", JsonArray.of(volumes))
        .build();
  }

  /** A backup also runs the cluster's image. */
  private List<JsonValue> imagePullSecrets() {
    JsonArray ofCluster =
        job.task() instanceof JobTask.Backup backup
            ? backup.clusterSpec().map("podSpec").list("imagePullSecrets")
            : JsonArray.EMPTY;
    return Stream.concat(settings.imagePullSecrets().items().stream(), ofCluster.items().stream())
        .distinct()
        .toList();
  }

  private List<JsonObject> containers() {
    return switch (job.task()) {
      case JobTask.Backup backup -> backup(backup);
      case JobTask.Find(Optional<BackupId> id) ->
          List.of(
              rclone(
                  "find-backup",
                  JobScripts.FIND,
                  id.map(one -> Map.of("BACKUP_ID", one.text())).orElse(Map.of())));
      case JobTask.Restore(BackupId id, List<JobTask.Node> nodes, boolean overwrite) ->
          List.of(
              rclone("verify-checksums", JobScripts.VERIFY, Map.of("BACKUP_ID", id.text())),
              absctl(
                  "restore",
                  JobScripts.RESTORE,
                  Map.of(
                      "BACKUP_ID", id.text(),
                      "NODES", addresses(nodes),
                      "WRITE_FLAGS", "--no-generation " + (overwrite ? "--replace" : "--unique"))));
      case JobTask.ListBackups(String schedule) ->
          List.of(
              rclone("list-backups", JobScripts.LIST, Map.of("OWNER_FILE", ownerFile(schedule))));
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
    String nodes = addresses(backup.nodes());
    String namespaces = String.join(" ", backup.namespaces());
    JsonObject source =
        JsonObject.build()
            .put("namespace", job.namespace())
            .put("backupName", backup.backupName())
            .putText("scheduleName", backup.scheduleName())
            .put("startTime", backup.startedAt().toString())
            .put("clusterName", backup.clusterName())
            .put("clusterKey", backup.clusterKey())
            .put("clusterSpec", backup.clusterSpec())
            .build();
    return List.of(
        rclone(
            "check-store",
            JobScripts.PREPARE,
            Map.of(
                "ID_PREFIX", BackupId.prefix(backup.startedAt(), backup.backupName()),
                "OWNER_FILE", backup.scheduleName().map(this::ownerFile).orElse("owner.none"))),
        absctl("back-up", JobScripts.BACK_UP, Map.of("NODES", nodes, "NAMESPACES", namespaces)),
        container(
            "check-cluster",
            backup.serverImage(),
            strings("bash", "-c", JobScripts.CHECK_CLUSTER),
            Map.of("NODES", nodes, "NAMESPACES", namespaces, "CLUSTER_KEY", backup.clusterKey()),
            false),
        rclone(
            "write-manifest",
            JobScripts.WRITE_MANIFEST,
            Map.of("SOURCE", JsonPrinter.print(source))));
  }

  /** The name is unambiguous, because a Kubernetes namespace has no dot. */
  private String ownerFile(String schedule) {
    return "owner." + job.namespace() + "." + schedule;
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
    variables.put("KIND", job.destination() instanceof BackupDestination.Pvc ? "pvc" : "s3");
    List<JsonObject> env = new ArrayList<>();
    // Unescaped, the kubelet would replace $(NAME) in the cluster's spec with a variable.
    variables.forEach(
        (key, value) ->
            env.add(JsonObject.ofTexts(Map.of("name", key, "value", value.replace("$", "$$")))));
    env.add(envFromField("POD_UID", "metadata.uid"));
    List<JsonObject> mounts = new ArrayList<>(List.of(mount(SCRATCH, "/" + SCRATCH)));
    if (usesStore) {
      switch (job.destination()) {
        case BackupDestination.S3 s3 ->
            s3.credentialsSecretName().ifPresent(secret -> env.addAll(credentials(secret)));
        case BackupDestination.Pvc _ ->
            mounts.add(
                job.task() instanceof JobTask.Backup || job.task() instanceof JobTask.Delete
                    ? mount(BACKUPS, "/" + BACKUPS)
                    : readOnlyMount(BACKUPS, "/" + BACKUPS));
      }
    }
    return ManifestFragments.container(name, image)
        .put("command", command)
        .put("env", JsonArray.of(env))
        .put("volumeMounts", JsonArray.of(mounts))
        .put("resources", settings.resources().isEmpty() ? DEFAULT_RESOURCES : settings.resources())
        .put("securityContext", DefaultSecurityContext.ofJobContainer())
        .build();
  }

  private static List<JsonObject> credentials(String secret) {
    return Stream.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")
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
