package io.acko.domain.policy.preflight;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ports that a pod occupies on its Kubernetes node. The scheduler does not put two pods with
 * the same port on one node.
 */
record HostPorts(List<Port> ports) {
  private static final String ALL_ADDRESSES = "0.0.0.0";

  /** One port of the Kubernetes node. */
  record Port(int number, String protocol, String address) {
    private boolean conflictsWith(Port other) {
      boolean sharesAddress =
          address.equals(other.address)
              || address.equals(ALL_ADDRESSES)
              || other.address.equals(ALL_ADDRESSES);
      return number == other.number && protocol.equals(other.protocol) && sharesAddress;
    }
  }

  /**
   * Reads the spec of a pod or a pod template. On the host network, every port of a container is a
   * port of the node. Init containers count only if they are sidecars.
   */
  static HostPorts of(JsonObject podSpec) {
    String field = podSpec.isTrue("hostNetwork") ? "containerPort" : "hostPort";
    Stream<JsonObject> sidecars =
        podSpec.objects("initContainers").filter(one -> one.has("restartPolicy", "Always"));
    return new HostPorts(
        Stream.concat(podSpec.objects("containers"), sidecars)
            .flatMap(container -> container.objects("ports"))
            .map(
                port ->
                    new Port(
                        port.integer(field).orElse(0),
                        port.nonEmptyText("protocol").orElse("TCP"),
                        port.nonEmptyText("hostIP").orElse(ALL_ADDRESSES)))
            .filter(port -> port.number() > 0)
            .toList());
  }

  boolean conflictWith(HostPorts other) {
    return ports.stream().anyMatch(port -> other.ports.stream().anyMatch(port::conflictsWith));
  }

  /** Returns the port numbers for a message. */
  String describe() {
    return ports.stream()
        .map(port -> String.valueOf(port.number()))
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
