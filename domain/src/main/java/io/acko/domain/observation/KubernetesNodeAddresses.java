package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.AccessAddressType;
import io.acko.domain.spec.Rack;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The addresses and the location of a Kubernetes node.
 *
 * @param host the node name
 * @param bootId the kernel's boot ID, if the kubelet reports it
 * @param external its ExternalIP, if it has one
 * @param configured addresses that an administrator has set, by annotation name
 * @param zone empty if the node has no zone label
 * @param controlPlane whether a taint reserves the node for the control plane
 * @param runsControlPlane whether a label says that the control plane runs on the node. Such a node
 *     can still accept other pods
 */
public record KubernetesNodeAddresses(
    String host,
    Optional<String> bootId,
    Optional<String> external,
    SortedMap<String, String> configured,
    String zone,
    boolean controlPlane,
    boolean runsControlPlane) {
  /** The label of kubeadm and most distributions, its former name, and the label of MicroK8s. */
  private static final List<String> CONTROL_PLANE_LABELS =
      List.of(
          "node-role.kubernetes.io/control-plane",
          "node-role.kubernetes.io/master",
          "node.kubernetes.io/microk8s-controlplane");

  public KubernetesNodeAddresses {
    configured = ImmutableSortedMap.copyOf(configured);
  }

  /** Reads the addresses from a Node object. */
  public static KubernetesNodeAddresses read(JsonObject node) {
    TreeMap<String, String> configured = new TreeMap<>();
    Map<String, String> annotations = node.map("metadata").map("annotations").texts();
    for (AccessAddressType accessType : AccessAddressType.values()) {
      Optional.ofNullable(annotations.get(accessType.nodeAnnotation()))
          .ifPresent(address -> configured.put(accessType.nodeAnnotation(), address));
    }
    return new KubernetesNodeAddresses(
        node.text("metadata", "name").orElse(""),
        node.text("status", "nodeInfo", "bootID").filter(id -> !id.isEmpty()),
        Ipv4.preferred(
            node.objects("status", "addresses")
                .filter(one -> one.has("type", "ExternalIP"))
                .flatMap(one -> one.text("address").stream())
                .toList()),
        configured,
        node.text("metadata", "labels", Rack.ZONE_LABEL).orElse(""),
        node.objects("spec", "taints")
            .anyMatch(taint -> taint.text("key").orElse("").startsWith("node-role.kubernetes.io/")),
        CONTROL_PLANE_LABELS.stream()
            .anyMatch(label -> node.at("metadata", "labels", label).isPresent()));
  }

  /** Returns the address in the node annotation for an access type. */
  public Reading<String> configured(AccessAddressType accessType) {
    String annotation = accessType.nodeAnnotation();
    return Reading.of(
        Optional.ofNullable(configured.get(annotation)),
        "Kubernetes node " + host + " has no annotation " + annotation);
  }

  /** Returns the ExternalIP, or the annotated address if the node has no ExternalIP. */
  public Reading<String> external(AccessAddressType accessType) {
    return Reading.of(
        external.or(configured(accessType)::known),
        "Kubernetes node "
            + host
            + " has no ExternalIP and no annotation "
            + accessType.nodeAnnotation());
  }
}
