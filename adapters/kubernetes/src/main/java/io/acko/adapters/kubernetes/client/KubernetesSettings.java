package io.acko.adapters.kubernetes.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of the Kubernetes adapter.
 *
 * @param kubeconfig if empty, {@code KUBECONFIG} or the pod's service account is used
 * @param context the kubeconfig context; if empty, the current one
 * @param namespaces the namespaces to watch; empty for all
 * @param lease the leader election settings
 * @param requestTimeout the timeout of all requests except those for the Lease
 * @param requestsInFlight the maximum number of concurrent requests, excluding the Lease and
 *     watches
 * @param version the operator version, for the user agent
 * @param webhook the names of the webhook's objects
 */
public record KubernetesSettings(
    Optional<Path> kubeconfig,
    Optional<String> context,
    Set<String> namespaces,
    LeaseSettings lease,
    Duration requestTimeout,
    int requestsInFlight,
    String version,
    WebhookObjects webhook) {

  /** The field manager name for writes. */
  public static final String FIELD_MANAGER = "acko";

  private static final int DEFAULT_IN_FLIGHT = 64;

  public KubernetesSettings {
    namespaces = Set.copyOf(namespaces);
  }

  /** Returns whether a kubeconfig or an in-cluster configuration is available. */
  public static boolean isConfigured(Optional<Path> kubeconfig, Map<String, String> environment) {
    return KubeconfigContext.isConfigured(kubeconfig, environment);
  }

  /** Returns whether the process connects with the service account of the pod that it runs in. */
  public boolean usesServiceAccount(Map<String, String> environment) {
    return KubeconfigContext.usesServiceAccount(kubeconfig, context, environment);
  }

  /** Returns the defaults: all namespaces and a request timeout of 10 seconds. */
  public static KubernetesSettings defaults(
      Optional<Path> kubeconfig, LeaseSettings lease, String version) {
    return new KubernetesSettings(
        kubeconfig,
        Optional.empty(),
        Set.of(),
        lease,
        Duration.ofSeconds(10),
        DEFAULT_IN_FLIGHT,
        version,
        WebhookObjects.of(lease.namespace(), WebhookObjects.NAME));
  }

  /** Returns a copy with a different kubeconfig context and request timeout. */
  public KubernetesSettings with(Optional<String> newContext, Duration timeout) {
    return new KubernetesSettings(
        kubeconfig, newContext, namespaces, lease, timeout, requestsInFlight, version, webhook);
  }

  /**
   * The names of the webhook's objects.
   *
   * @param namespace the namespace of the Secret
   * @param secret the Secret for self-managed certificates
   */
  public record WebhookObjects(
      String namespace, String secret, String mutating, String validating) {

    /**
     * The name prefix in the Go operator's Helm chart. With the same prefix, our webhook
     * configurations replace the Go operator's.
     */
    public static final String NAME = "aerospike-ce-kubernetes-operator";

    /**
     * Derives the names from a prefix. The Secret differs from the one that cert-manager fills for
     * the Go operator.
     */
    public static WebhookObjects of(String namespace, String name) {
      return new WebhookObjects(
          namespace, name + "-webhook-keys", name + "-mutating", name + "-validating");
    }

    public List<String> configurations() {
      return List.of(mutating, validating);
    }
  }

  /**
   * The leader election settings.
   *
   * @param identity unique to this process; must change on restart
   * @param duration how long other replicas wait for a renewal before taking over
   * @param renewDeadline how long the leader may write after its last renewal; must be less than
   *     {@code duration} to rule out two leaders
   * @param retryPeriod the interval between attempts to acquire or renew the Lease
   */
  public record LeaseSettings(
      String namespace,
      String name,
      String identity,
      Duration duration,
      Duration renewDeadline,
      Duration retryPeriod) {

    /**
     * The Go operator uses the same Lease name, so the two operators are never active at the same
     * time.
     */
    public static final String NAME = "ed3f4371.aerospike.com";

    public LeaseSettings {
      if (identity.isBlank()) {
        throw new IllegalArgumentException("the leader election identity must not be blank");
      }
      if (renewDeadline.compareTo(duration) >= 0) {
        throw new IllegalArgumentException(
            "the renew deadline "
                + renewDeadline
                + " must be less than the lease duration "
                + duration);
      }
      if (retryPeriod.compareTo(renewDeadline) >= 0 || !retryPeriod.isPositive()) {
        throw new IllegalArgumentException(
            "the retry period " + retryPeriod + " must be between 0 and " + renewDeadline);
      }
    }

    /** Returns the defaults: duration 15 s, renew deadline 10 s, retry period 2 s. */
    public static LeaseSettings defaults(String namespace, String identity) {
      return new LeaseSettings(
          namespace,
          NAME,
          identity,
          Duration.ofSeconds(15),
          Duration.ofSeconds(10),
          Duration.ofSeconds(2));
    }
  }
}
