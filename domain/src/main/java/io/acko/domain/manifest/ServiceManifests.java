package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.owned;
import static io.acko.domain.manifest.ManifestFragments.servicePort;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.config.ServerPort;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.NetworkSettings;
import io.acko.domain.spec.NetworkSettings.ServiceType;
import io.acko.domain.spec.ObjectNames;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Builds the Services through which Aerospike nodes and clients reach the pods. */
public final class ServiceManifests {

  /**
   * The Services request IPv4, because the server listens only on IPv4. A dual-stack Kubernetes
   * cluster may default to IPv6.
   */
  private static final JsonArray IPV4 = ManifestFragments.strings("IPv4");

  /**
   * The traffic policy with which the network policy can tell external clients apart. With {@code
   * Cluster}, they all seem to come from a Kubernetes node, and a pod's own node is always
   * admitted.
   */
  private static final String KEEPS_CLIENT_ADDRESS = "Local";

  private ServiceManifests() {}

  /** The headless Service, which gives each pod a DNS name before it is ready. */
  public static Manifest headless(ClusterResource owner) {
    ClusterSpec spec = owner.spec();
    ServerConfig config = ServerConfig.of(spec, spec.racks().getFirst());
    List<JsonObject> ports =
        Arrays.stream(ServerPort.values())
            .map(port -> servicePort(port.text(), config.number(port), config.number(port)))
            .toList();
    return owned(
        owner,
        owner.names().headlessService(),
        spec.networking().headlessService(),
        JsonObject.build()
            .put("clusterIP", "None")
            .put("publishNotReadyAddresses", true)
            .put("ipFamilies", IPV4)
            .put("selector", JsonObject.ofTexts(owner.names().selector()))
            .put("ports", JsonArray.of(ports)));
  }

  /**
   * The Service of one pod. It also selects an unready pod, because an Aerospike node serves
   * clients before its pod is ready.
   */
  public static Manifest forPod(
      ClusterResource owner, NetworkSettings.PodService service, String pod, int port) {
    CustomMetadata user = service.metadata();
    SortedMap<String, String> labels =
        ManifestFragments.labels(user.labels(), Map.of(ObjectNames.POD_SERVICE_LABEL, pod));
    JsonObjectBuilder spec = JsonObject.build();
    if (service.type() != ServiceType.CLUSTER_IP && owner.defaults().hasNetworkPolicy()) {
      spec.put("externalTrafficPolicy", KEEPS_CLIENT_ADDRESS);
      if (service.type() == ServiceType.LOAD_BALANCER) {
        spec.putUnlessEmpty(
            "loadBalancerSourceRanges",
            JsonArray.ofTexts(owner.spec().networking().listedRanges()));
      }
    }
    return owned(
        owner,
        ObjectNames.podService(pod),
        new CustomMetadata(labels, user.annotations()),
        spec.put("type", service.type().text())
            .put("publishNotReadyAddresses", true)
            .put("ipFamilies", IPV4)
            .put("selector", JsonObject.of(ObjectNames.POD_NAME_LABEL, pod))
            .put("ports", clientPort(port, port)));
  }

  /**
   * The LoadBalancer Service for external clients. It is only a seed: clients then connect to the
   * addresses that the nodes advertise, so those addresses must be reachable too.
   *
   * @param includeUnready whether the Service also selects pods that are not ready
   */
  public static Manifest seed(
      ClusterResource owner, NetworkSettings.SeedLoadBalancer service, boolean includeUnready) {
    JsonObjectBuilder spec = JsonObject.build();
    if (includeUnready) {
      spec.put("publishNotReadyAddresses", true);
    }
    String trafficPolicy = owner.defaults().hasNetworkPolicy() ? KEEPS_CLIENT_ADDRESS : "Cluster";
    return owned(
        owner,
        owner.names().seedService(),
        service.metadata(),
        spec.put("type", "LoadBalancer")
            .put("ipFamilies", IPV4)
            .put("selector", JsonObject.ofTexts(owner.names().selector()))
            .put("ports", clientPort(service.port(), service.targetPort()))
            // Always set, because the API server would otherwise keep the previous value.
            .put("externalTrafficPolicy", service.externalTrafficPolicy().orElse(trafficPolicy))
            .putUnlessEmpty("loadBalancerSourceRanges", JsonArray.ofTexts(service.sourceRanges())));
  }

  /** Only the client port is exposed: the other ports would let any host join the cluster. */
  private static JsonArray clientPort(int port, int targetPort) {
    return JsonArray.of(servicePort(ServerPort.SERVICE.text(), port, targetPort));
  }
}
