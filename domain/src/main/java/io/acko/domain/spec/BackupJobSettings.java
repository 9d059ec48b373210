package io.acko.domain.spec;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * {@code spec.job} of a backup, restore or schedule. Components of JSON type are Kubernetes
 * fragments that are passed through.
 *
 * @param deadline {@code activeDeadlineSeconds}: how long one attempt may take
 * @param parallel the number of parallel scans or writers
 * @param recordsPerSecond the rate limit; absent for no limit
 * @param bandwidthMiBPerSecond the bandwidth limit; absent for no limit
 * @param serviceAccountName the service account, for workload identity
 * @param metadata labels and annotations of the pod
 * @param resources the resources of each container; the containers run one after the other
 * @param securityContext the pod's security context; its fields replace the defaults
 * @param env further variables of the containers that access the store
 * @param document the settings as they were written
 */
public record BackupJobSettings(
    String absctlImage,
    String rcloneImage,
    Duration deadline,
    int parallel,
    Optional<Integer> recordsPerSecond,
    Optional<Integer> bandwidthMiBPerSecond,
    Optional<String> serviceAccountName,
    CustomMetadata metadata,
    JsonObject resources,
    JsonObject securityContext,
    JsonObject nodeSelector,
    JsonArray tolerations,
    JsonArray imagePullSecrets,
    JsonObject affinity,
    JsonArray env,
    JsonObject document) {

  public static final String DEFAULT_ABSCTL_IMAGE = "docker.io/aerospike/absctl:v1.1.0";
  public static final String DEFAULT_RCLONE_IMAGE = "docker.io/rclone/rclone:1.73.3";
  public static final int DEFAULT_DEADLINE_SECONDS = 6 * 60 * 60;
  public static final int DEFAULT_PARALLEL = 1;

  /** The settings of a resource without {@code spec.job}. */
  public static final BackupJobSettings DEFAULT = read(JsonObject.EMPTY);

  /** Parses the settings. A malformed value is read as its default. */
  public static BackupJobSettings read(JsonObject job) {
    return new BackupJobSettings(
        job.nonEmptyText("absctlImage").orElse(DEFAULT_ABSCTL_IMAGE),
        job.nonEmptyText("rcloneImage").orElse(DEFAULT_RCLONE_IMAGE),
        Duration.ofSeconds(job.integer("activeDeadlineSeconds").orElse(DEFAULT_DEADLINE_SECONDS)),
        job.integer("parallel").orElse(DEFAULT_PARALLEL),
        job.integer("recordsPerSecond"),
        job.integer("bandwidthMiBPerSecond"),
        job.nonEmptyText("serviceAccountName"),
        CustomMetadata.read(job.map("metadata")),
        job.map("resources"),
        job.map("securityContext"),
        job.map("nodeSelector"),
        job.list("tolerations"),
        job.list("imagePullSecrets"),
        job.map("affinity"),
        job.list("env"),
        job);
  }

  /**
   * Returns these settings with defaults from the database pods. The Job then runs where those pods
   * can run, and stays outside a service mesh if those pods do. If the server has a CPU or memory
   * limit, the Job also gets a limit for that resource. Without limits, a ResourceQuota on limits
   * would reject the Job's pod.
   *
   * @param labels the labels that the Job's pod can inherit without being selected as a database
   *     pod
   */
  public BackupJobSettings beside(ClusterSpec cluster, SortedMap<String, String> labels) {
    PodSettings pod = cluster.pod();
    Rack.PodOverrides rack = cluster.racks().getFirst().podOverrides();
    JsonObject limited = pod.serverResources().map("limits");
    JsonObject limits =
        JsonObject.build()
            .putText("cpu", limited.get("cpu").map(_ -> String.valueOf(parallel)))
            .putText("memory", limited.get("memory").map(_ -> (parallel + 1) + "Gi"))
            .build();
    // Without requests, the kubelet would evict the pod before all others.
    JsonObject requests = JsonObject.ofTexts(Map.of("cpu", "100m", "memory", "256Mi"));
    JsonObjectBuilder job =
        JsonObject.build()
            .put("resources", JsonObject.of("requests", requests).with("limits", limits))
            .put("nodeSelector", rack.nodeSelector().orElse(pod.nodeSelector()))
            .put("tolerations", rack.tolerations().orElse(pod.tolerations()))
            .put(
                "affinity",
                rack.affinity()
                    .orElse(pod.affinity())
                    .without("podAffinity")
                    .without("podAntiAffinity"));
    document.entries().forEach(job::put);
    CustomMetadata user =
        new CustomMetadata(labels, pod.metadata().annotations()).withoutInjection();
    JsonObject inherited =
        JsonObject.build()
            .putUnlessEmpty("labels", JsonObject.ofTexts(user.labels()))
            .putUnlessEmpty("annotations", user.annotations())
            .build();
    job.putUnlessEmpty("metadata", inherited.overlaidBy(document.map("metadata")));
    Set<JsonValue> secrets = new LinkedHashSet<>(imagePullSecrets.items());
    secrets.addAll(pod.imagePullSecrets().items());
    return read(job.put("imagePullSecrets", JsonArray.of(secrets)).build());
  }
}
