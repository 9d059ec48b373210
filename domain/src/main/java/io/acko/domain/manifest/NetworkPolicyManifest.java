package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.RemovedRacks;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Builds the NetworkPolicy or CiliumNetworkPolicy of a cluster. Only the cluster's own pods may
 * reach the fabric and heartbeat ports; the client and metrics ports are open to all.
 */
public final class NetworkPolicyManifest {

  private NetworkPolicyManifest() {}

  /** The policy of the given kind, with the ports of all racks that still have pods. */
  public static Manifest of(ObservedCluster observed, ObjectKind kind) {
    ClusterResource owner = observed.resource();
    ClusterSpec spec = owner.spec();
    List<Rack> racks = RemovedRacks.withDesired(observed);
    SortedSet<Integer> internal = new TreeSet<>();
    SortedSet<Integer> open = new TreeSet<>();
    for (Rack rack : racks) {
      ServerConfig config = ServerConfig.of(spec, rack);
      internal.addAll(List.of(config.fabricPort(), config.heartbeatPort()));
      open.add(config.servicePort());
    }
    // The operator must still reach pods that run with an earlier configuration.
    observed.pods().forEach(pod -> open.add(pod.network().servicePort()));
    if (spec.monitoring().isEnabled()) {
      open.add(spec.monitoring().port());
    }
    JsonObject pods = ManifestFragments.podSelector(owner.names());
    return ManifestFragments.owned(
        owner,
        owner.names().networkPolicy(kind),
        CustomMetadata.NONE,
        kind == ObjectKind.CILIUM_NETWORK_POLICY
            ? ciliumSpec(pods, internal, open)
            : kubernetesSpec(pods, internal, open));
  }

  private static JsonObjectBuilder kubernetesSpec(
      JsonObject pods, SortedSet<Integer> internal, SortedSet<Integer> open) {
    JsonObject fromPods =
        kubernetesRule(internal).with("from", JsonArray.of(JsonObject.of("podSelector", pods)));
    return JsonObject.build()
        .put("podSelector", pods)
        .put("policyTypes", ManifestFragments.strings("Ingress"))
        .put("ingress", JsonArray.of(fromPods, kubernetesRule(open)));
  }

  private static JsonObject kubernetesRule(SortedSet<Integer> ports) {
    return portList(ports.stream().map(JsonValue::of));
  }

  private static JsonObjectBuilder ciliumSpec(
      JsonObject pods, SortedSet<Integer> internal, SortedSet<Integer> open) {
    JsonObject fromPods = ciliumRule(internal).with("fromEndpoints", JsonArray.of(pods));
    return JsonObject.build()
        .put("endpointSelector", pods)
        .put("ingress", JsonArray.of(fromPods, ciliumRule(open)));
  }

  /** Cilium takes port numbers as strings. */
  private static JsonObject ciliumRule(SortedSet<Integer> ports) {
    return JsonObject.of(
        "toPorts",
        JsonArray.of(portList(ports.stream().map(port -> JsonValue.of(port.toString())))));
  }

  private static JsonObject portList(Stream<JsonValue> ports) {
    return JsonObject.of(
        "ports",
        JsonArray.of(
            ports.map(port -> ManifestFragments.tcp().put("port", port).build()).toList()));
  }
}
