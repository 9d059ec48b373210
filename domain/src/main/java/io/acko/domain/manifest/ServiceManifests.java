package io.acko.domain.manifest;

import static io.acko.domain.manifest.Fragments.owned;
import static io.acko.domain.manifest.Fragments.servicePort;

import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.CustomMetadata;
import io.acko.domain.cluster.Networking;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.decision.Manifest;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.server.ServerConfig;
import io.acko.domain.server.ServerPort;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Builds the Services through which Aerospike nodes and clients reach the pods. */
public final class ServiceManifests {

  private ServiceManifests() {}

  /** The headless Service, which gives each pod a DNS name before it is ready. */
  public static Manifest headless(ClusterResource owner) {
    ClusterSpec spec = owner.spec();
    ServerConfig config = ServerConfig.of(spec, spec.racks().getFirst());
    List<MapValue> ports =
        Arrays.stream(ServerPort.values())
            .map(port -> servicePort(port.text(), config.number(port), config.number(port)))
            .toList();
    return owned(
        owner,
        owner.names().headlessService(),
        spec.networking().headlessService(),
        MapValue.build()
            .put("clusterIP", "None")
            .put("publishNotReadyAddresses", true)
            .put("selector", MapValue.ofTexts(owner.names().selector()))
            .put("ports", ListValue.of(ports)));
  }

  /** The Service of one pod. */
  public static Manifest forPod(
      ClusterResource owner, Networking.PodService service, String pod, int port) {
    CustomMetadata user = service.metadata();
    SortedMap<String, String> labels =
        Fragments.labels(user.labels(), Map.of(ObjectNames.POD_SERVICE_LABEL, pod));
    return owned(
        owner,
        ObjectNames.podService(pod),
        new CustomMetadata(labels, user.annotations()),
        MapValue.build()
            .put("type", service.type().text())
            .put("selector", MapValue.of(ObjectNames.POD_NAME_LABEL, pod))
            .put("ports", clientPort(port, port)));
  }

  /**
   * The LoadBalancer Service for external clients. It is only a seed: clients then connect to the
   * addresses that the nodes advertise, so those must be reachable too.
   */
  public static Manifest seed(ClusterResource owner, Networking.SeedLoadBalancer service) {
    return owned(
        owner,
        owner.names().seedService(),
        service.metadata(),
        MapValue.build()
            .put("type", "LoadBalancer")
            .put("selector", MapValue.ofTexts(owner.names().selector()))
            .put("ports", clientPort(service.port(), service.targetPort()))
            // Always set, because the API server would otherwise keep the previous value.
            .put("externalTrafficPolicy", service.externalTrafficPolicy())
            .putUnlessEmpty("loadBalancerSourceRanges", ListValue.ofTexts(service.sourceRanges())));
  }

  /** Only the client port is exposed: the others would let any host join the cluster. */
  private static ListValue clientPort(int port, int targetPort) {
    return ListValue.of(servicePort(ServerPort.SERVICE.text(), port, targetPort));
  }
}
