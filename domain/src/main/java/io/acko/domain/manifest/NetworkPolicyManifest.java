package io.acko.domain.manifest;

import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.CustomMetadata;
import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.cluster.Rack;
import io.acko.domain.decision.Manifest;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapBuilder;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.formation.FormerRacks;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.server.ServerConfig;
import java.util.ArrayList;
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
    List<Rack> racks = new ArrayList<>(spec.racks());
    racks.addAll(FormerRacks.of(observed));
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
    MapValue pods = Fragments.podSelector(owner.names());
    return Fragments.owned(
        owner,
        owner.names().networkPolicy(kind),
        CustomMetadata.NONE,
        kind == ObjectKind.CILIUM_NETWORK_POLICY
            ? ciliumSpec(pods, internal, open)
            : kubernetesSpec(pods, internal, open));
  }

  private static MapBuilder kubernetesSpec(
      MapValue pods, SortedSet<Integer> internal, SortedSet<Integer> open) {
    MapValue fromPods =
        kubernetesRule(internal).with("from", ListValue.of(MapValue.of("podSelector", pods)));
    return MapValue.build()
        .put("podSelector", pods)
        .put("policyTypes", Fragments.strings("Ingress"))
        .put("ingress", ListValue.of(fromPods, kubernetesRule(open)));
  }

  private static MapValue kubernetesRule(SortedSet<Integer> ports) {
    return portList(ports.stream().map(Value::of));
  }

  private static MapBuilder ciliumSpec(
      MapValue pods, SortedSet<Integer> internal, SortedSet<Integer> open) {
    MapValue fromPods = ciliumRule(internal).with("fromEndpoints", ListValue.of(pods));
    return MapValue.build()
        .put("endpointSelector", pods)
        .put("ingress", ListValue.of(fromPods, ciliumRule(open)));
  }

  /** Cilium takes port numbers as strings. */
  private static MapValue ciliumRule(SortedSet<Integer> ports) {
    return MapValue.of(
        "toPorts", ListValue.of(portList(ports.stream().map(port -> Value.of(port.toString())))));
  }

  private static MapValue portList(Stream<Value> ports) {
    return MapValue.of(
        "ports",
        ListValue.of(ports.map(port -> Fragments.tcp().put("port", port).build()).toList()));
  }
}
