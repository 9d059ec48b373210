package io.acko.domain.backup.job;

import static io.acko.domain.manifest.ManifestFragments.envFromField;
import static io.acko.domain.manifest.ManifestFragments.labels;
import static io.acko.domain.manifest.ManifestFragments.mount;
import static io.acko.domain.manifest.ManifestFragments.readOnlyMount;
import static io.acko.domain.manifest.ManifestFragments.strings;
import static io.acko.domain.manifest.ManifestFragments.volume;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.ManifestFragments;
import io.acko.domain.manifest.ShellScript;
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
 *
 * <p>A store is the bucket, Azure container or PVC that holds the backups.
 */
public final class JobManifest {
  /** The only container that writes records. */
  static final String RESTORE_CONTAINER = "restore";

  private static final String SCRATCH = "scratch";
  private static final String BACKUPS = "backups";
  private static final String CA = "store-ca";

  private static final String RUN = script("run.sh");
  private static final String STORE = RUN + script("rclone.sh");
  private static final String INFO = RUN + ShellScript.INFO_FUNCTION + script("info.sh");
  private static final String ABSCTL = RUN + script("absctl.sh");
  private static final String READ_STORE =
      STORE
          + ShellScript.load(JobManifest.class, "read-store.sh")
              .render(
                  Map.of(
                      "ID_PATTERN",
                      BackupId.PATTERN,
                      "HEAD_BYTES",
                      Integer.toString(JobStep.MAX_HEAD_BYTES)));
  private static final String CHANGE_STORE = STORE + script("change-store.sh");
  private static final String CHECK_CLUSTER = INFO + script("check-cluster.sh");
  private static final String CREATE_INDEXES = INFO + script("create-indexes.sh");
  private static final String BACK_UP = ABSCTL + script("back-up.sh");
  private static final String RESTORE = ABSCTL + script("restore.sh");

  /**
   * With these options, an unreachable store fails the attempt within minutes; the operator retries
   * with backoff.
   */
  private static final Map<String, String> RCLONE_OPTIONS =
      Map.of(
          "RCLONE_CONFIG", "/dev/null",
          "RCLONE_CONTIMEOUT", "10s",
          "RCLONE_TIMEOUT", "60s",
          "RCLONE_LOW_LEVEL_RETRIES", "3",
          "RCLONE_RETRIES", "1");

  /** What a container may do in the store. With {@code NONE} it gets no credentials. */
  private enum Access {
    NONE,
    READ,
    WRITE
  }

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
        // Cloud workload identity works without this token, because it injects its own.
        .put("automountServiceAccountToken", false)
        // For a Service named rclone, Kubernetes would set variables such as RCLONE_PORT. The tool
        // rclone, which accesses the store, would read them as options.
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
          List.of(
              read(
                  "read-store",
                  id,
                  id.isEmpty() ? "listing manifests endpoint plain" : "listing manifests endpoint"),
              decide(JobStep.FIND_BACKUP));
      case JobTask.Restore restore -> restore(restore);
      case JobTask.ListBackups list -> onHistory(JobStep.LIST_BACKUPS, list.confirm().isPresent());
      case JobTask.Describe describe ->
          onHistory(JobStep.LIST_BACKUPS, describe.confirm().isPresent());
      case JobTask.Delete _ -> onHistory(JobStep.PLAN_DELETION, /* changesStore= */ true);
    };
  }

  /**
   * Returns the containers of a backup Job. The first one lists the store, which reveals wrong
   * credentials before any record is read. It must run before any write, because some stores create
   * a missing bucket on the first write.
   */
  private List<JsonObject> backup(JobTask.Backup backup) {
    Map<String, String> input = input(backup.servers(), backup.namespaces());
    return List.of(
        read("read-store", Optional.empty(), "listing"),
        decide(JobStep.PLAN_BACKUP),
        change("prepare-store"),
        absctl("back-up", BACK_UP, input, Access.WRITE),
        server("check-cluster", CHECK_CLUSTER, input, backup.servers()),
        read("read-backup", Optional.empty(), "checksums listing manifests"),
        decide(JobStep.JUDGE_BACKUP),
        change("write-manifest"));
  }

  private List<JsonObject> restore(JobTask.Restore restore) {
    Map<String, String> input = input(restore.servers(), restore.namespaces());
    boolean plain = restore.backup().equals(BackupId.PLAIN);
    return List.of(
        read(
            "read-backup",
            Optional.of(restore.backup()),
            plain ? "plain heads" : "listing manifests endpoint checksums heads"),
        server("check-cluster", CHECK_CLUSTER, input, restore.servers()),
        decide(JobStep.PLAN_RESTORE),
        server("create-indexes", CREATE_INDEXES, input, restore.servers()),
        absctl(RESTORE_CONTAINER, RESTORE, input, Access.READ),
        decide(JobStep.JUDGE_RESTORE));
  }

  /** Returns the containers of a Job that lists or deletes backups, and contacts no server. */
  private List<JsonObject> onHistory(JobStep step, boolean changesStore) {
    JsonObject read = read("read-store", Optional.empty(), "listing manifests");
    return changesStore
        ? List.of(read, decide(step), change("change-store"))
        : List.of(read, decide(step));
  }

  private static Map<String, String> input(JobTask.Servers servers, List<String> namespaces) {
    return Map.of(
        "NODES",
        addresses(servers.nodes()),
        "CLUSTER_KEY",
        servers.clusterKey(),
        "NAMESPACES",
        String.join(" ", namespaces));
  }

  /**
   * Builds a container that runs a step in the operator's image. It sets only the arguments. The
   * image's own entrypoint has the options that fit the JVM to the memory limit.
   */
  private JsonObject decide(JobStep step) {
    String directory =
        switch (job.destination()) {
          case BackupDestination.S3 s3 -> s3.prefix();
          case BackupDestination.Azure azure -> azure.prefix();
          case BackupDestination.Pvc pvc -> path("/" + BACKUPS, pvc.prefix());
        };
    Map<String, String> input =
        Map.of(JobRequest.VARIABLE, JobRequest.of(job).text(), JobStep.DIRECTORY, directory);
    return container(step.containerName(), job.operatorImage(), input, Access.NONE)
        .put("args", strings(JobStep.COMMAND, step.containerName()))
        .build();
  }

  /** Builds a container that runs a script in the server's image, to send commands to the nodes. */
  private JsonObject server(
      String name, String script, Map<String, String> input, JobTask.Servers servers) {
    return container(name, servers.image(), input, Access.NONE)
        .put("command", strings("bash", "-c", script))
        .build();
  }

  /**
   * Builds a container that reads from the store.
   *
   * @param parts what to fetch, as words separated by spaces. {@code read-store.sh} defines them
   */
  private JsonObject read(String name, Optional<BackupId> id, String parts) {
    Map<String, String> input =
        Map.of("BACKUP_ID", id.map(BackupId::text).orElse(""), "PARTS", parts);
    return rclone(name, READ_STORE, input, Access.READ);
  }

  private JsonObject change(String name) {
    return rclone(name, CHANGE_STORE, Map.of(), Access.WRITE);
  }

  private JsonObject rclone(String name, String script, Map<String, String> input, Access access) {
    Map<String, String> variables = new TreeMap<>(input);
    variables.putAll(RCLONE_OPTIONS);
    switch (job.destination()) {
      case BackupDestination.S3 s3 -> {
        variables.put("STORE", path(":s3:" + s3.bucket(), s3.prefix()));
        variables.put("RCLONE_S3_PROVIDER", s3.endpoint().isPresent() ? "Other" : "AWS");
        variables.put("RCLONE_S3_REGION", s3.region().orElse(AbsctlConfig.DEFAULT_REGION));
        variables.put("RCLONE_S3_ENV_AUTH", "true");
        // Otherwise rclone creates a missing bucket.
        variables.put("RCLONE_S3_NO_CHECK_BUCKET", "true");
        // Skip rclone's check, because with SSE-KMS encryption an ETag is not the file's MD5. The
        // manifest has its own checksums.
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
    return container(name, settings.rcloneImage(), variables, access)
        .put("command", strings("sh", "-c", script))
        .build();
  }

  private JsonObject absctl(String name, String script, Map<String, String> input, Access access) {
    Map<String, String> variables = new TreeMap<>(input);
    if (job.destination() instanceof BackupDestination.S3 s3 && s3.endpoint().isPresent()) {
      // Older gateways reject the checksum trailers that the AWS SDK sends by default.
      variables.put("AWS_REQUEST_CHECKSUM_CALCULATION", "when_required");
    }
    return container(name, settings.absctlImage(), variables, access)
        .put("command", strings("sh", "-c", script))
        .build();
  }

  private JsonObjectBuilder container(
      String name, String image, Map<String, String> input, Access access) {
    Map<String, String> variables = new TreeMap<>(input);
    variables.put("SCRATCH", "/" + SCRATCH);
    variables.put("REPORT", "/dev/termination-log");
    variables.put("URL", job.destination().url());
    variables.put("KIND", job.destination().url().split(":")[0]);
    // Go programs trust the CAs in this directory in addition to the CAs of the image.
    caSecret().ifPresent(_ -> variables.put("SSL_CERT_DIR", "/" + CA));
    List<JsonObject> env = new ArrayList<>();
    // Escape "$", or the kubelet would expand a $(NAME) that occurs in the cluster's spec.
    variables.forEach(
        (key, value) ->
            env.add(JsonObject.ofTexts(Map.of("name", key, "value", value.replace("$", "$$")))));
    env.add(envFromField(JobStep.POD_UID, "metadata.uid"));
    List<JsonObject> mounts = new ArrayList<>(List.of(mount(SCRATCH, "/" + SCRATCH)));
    if (access != Access.NONE) {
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
                access == Access.WRITE
                    ? mount(BACKUPS, "/" + BACKUPS)
                    : readOnlyMount(BACKUPS, "/" + BACKUPS));
      }
    }
    return ManifestFragments.container(name, image)
        .put("env", JsonArray.of(env))
        .put("volumeMounts", JsonArray.of(mounts))
        .put("resources", settings.resources())
        .put("securityContext", DefaultSecurityContext.ofJobContainer());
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

  private static String script(String name) {
    return ShellScript.load(JobManifest.class, name).render();
  }
}
