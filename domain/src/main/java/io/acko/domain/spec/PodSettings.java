package io.acko.domain.spec;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * {@code spec.podSpec}. Components of JSON type are Kubernetes fragments that are passed through.
 *
 * @param serverResources {@code aerospikeContainer.resources}
 * @param serverSecurityContext {@code aerospikeContainer.securityContext}
 * @param probes the timing of the server's probes
 * @param multiPodPerHost whether two pods may share a Kubernetes node; empty if the spec leaves
 *     that to the defaults of the cluster
 * @param readinessGate whether the operator makes a pod unready while its server is outside the
 *     majority cluster
 */
public record PodSettings(
    CustomMetadata metadata,
    JsonObject serverResources,
    JsonObject serverSecurityContext,
    Probes probes,
    List<JsonObject> sidecars,
    List<JsonObject> initContainers,
    JsonObject affinity,
    JsonArray tolerations,
    JsonObject nodeSelector,
    JsonArray topologySpreadConstraints,
    JsonArray imagePullSecrets,
    JsonObject securityContext,
    Optional<String> serviceAccountName,
    Optional<String> priorityClassName,
    Optional<String> dnsPolicy,
    boolean hostNetwork,
    Optional<Boolean> multiPodPerHost,
    boolean readinessGate,
    Duration terminationGracePeriod,
    ManagementPolicy podManagementPolicy) {

  /**
   * The memory to allow for an idle server. A server with an empty namespace was measured at 220 to
   * 275 MiB.
   */
  public static final int IDLE_SERVER_MEBIBYTES = 300;

  private static final int DEFAULT_GRACE_SECONDS = 60;

  /** The {@code podManagementPolicy} of the StatefulSets. */
  public enum ManagementPolicy implements ApiEnum {
    PARALLEL,
    ORDERED_READY
  }

  /** The fields of each Kubernetes probe that replace the operator's defaults. */
  public record Probes(JsonObject startup, JsonObject readiness, JsonObject liveness) {
    /** The operator's defaults. */
    public static final Probes DEFAULT = read(JsonObject.EMPTY);

    static Probes read(JsonObject container) {
      return new Probes(
          container.map("startupProbe"),
          container.map("readinessProbe"),
          container.map("livenessProbe"));
    }
  }

  public PodSettings {
    sidecars = List.copyOf(sidecars);
    initContainers = List.copyOf(initContainers);
  }

  /**
   * Returns whether the spec runs a container as a user other than root; empty if the spec sets
   * neither {@code runAsUser} nor {@code runAsNonRoot}.
   *
   * @param own the security context of the container, which overrides the pod's context
   */
  public Optional<Boolean> runsAsNonRoot(JsonObject own) {
    JsonObject context = securityContext.overlaidBy(own);
    return context
        .text("runAsUser")
        .map(user -> !user.equals("0"))
        .or(() -> context.text("runAsNonRoot").map("true"::equals));
  }

  /**
   * Returns whether the server has a request for a resource. A limit counts too, because it implies
   * a request.
   */
  public boolean requests(String resource) {
    return serverResources
        .at("requests", resource)
        .or(() -> serverResources.at("limits", resource))
        .isPresent();
  }

  static PodSettings read(JsonObject pod) {
    return new PodSettings(
        CustomMetadata.read(pod.map("metadata")),
        pod.map("aerospikeContainer").map("resources"),
        pod.map("aerospikeContainer").map("securityContext"),
        Probes.read(pod.map("aerospikeContainer")),
        pod.list("sidecars").maps(),
        pod.list("initContainers").maps(),
        pod.map("affinity"),
        pod.list("tolerations"),
        pod.map("nodeSelector"),
        pod.list("topologySpreadConstraints"),
        pod.list("imagePullSecrets"),
        pod.map("securityContext"),
        pod.nonEmptyText("serviceAccountName"),
        pod.nonEmptyText("priorityClassName"),
        pod.nonEmptyText("dnsPolicy"),
        pod.isTrue("hostNetwork"),
        pod.text("multiPodPerHost").map(text -> !text.equals("false")),
        pod.isTrue("readinessGateEnabled"),
        Duration.ofSeconds(
            pod.integer("terminationGracePeriodSeconds").orElse(DEFAULT_GRACE_SECONDS)),
        pod.choice("podManagementPolicy", ManagementPolicy.values())
            .orElse(ManagementPolicy.PARALLEL));
  }
}
