package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.util.Optional;

/**
 * The source of an access address, which an Aerospike node advertises to clients.
 *
 * @param nodePort whether the advertised port is the node port of the pod's Service
 */
public record AccessAddressSource(AccessAddressType type, Origin origin, boolean nodePort) {

  /** Where the address comes from. */
  public enum Origin {
    POD,
    HOST,
    /** The ExternalIP of the Kubernetes node, which the downward API does not provide. */
    HOST_EXTERNAL,
    /** An annotation that the administrator sets on the Kubernetes node. */
    HOST_CONFIGURED,
    /** The address of the pod's LoadBalancer Service. */
    LOAD_BALANCER
  }

  /**
   * Parses one access type of {@code aerospikeNetworkPolicy}; absent if it is unknown.
   *
   * @param via the type of the per-pod Services
   */
  static Optional<AccessAddressSource> read(
      AccessAddressType accessType, JsonObject policy, NetworkSettings.ServiceType via) {
    String type = policy.text(accessType.field()).orElse("pod");
    boolean nodePort = via == NetworkSettings.ServiceType.NODE_PORT;
    return switch (type) {
      case "pod" ->
          Optional.of(new AccessAddressSource(accessType, Origin.POD, /* nodePort= */ false));
      case "hostInternal" ->
          Optional.of(new AccessAddressSource(accessType, Origin.HOST, nodePort));
      case "hostExternal" ->
          Optional.of(
              via == NetworkSettings.ServiceType.LOAD_BALANCER
                  ? new AccessAddressSource(accessType, Origin.LOAD_BALANCER, /* nodePort= */ false)
                  : new AccessAddressSource(accessType, Origin.HOST_EXTERNAL, nodePort));
      case "configuredIP" ->
          Optional.of(new AccessAddressSource(accessType, Origin.HOST_CONFIGURED, nodePort));
      default -> Optional.empty();
    };
  }

  /** Returns the placeholder for the address in {@code aerospike.conf}. */
  public String address() {
    return switch (origin) {
      case POD -> "MY_POD_IP";
      case HOST -> "MY_NODE_IP";
      case HOST_EXTERNAL, HOST_CONFIGURED, LOAD_BALANCER -> type.addressPlaceholder();
    };
  }

  /** Returns whether the operator must pass the address or the port to the pod. */
  public boolean isInjected() {
    return nodePort || isAddressInjected();
  }

  /** Returns whether the operator must pass the address to the pod. */
  public boolean isAddressInjected() {
    return switch (origin) {
      case POD, HOST -> false;
      case HOST_EXTERNAL, HOST_CONFIGURED, LOAD_BALANCER -> true;
    };
  }

  /** Returns whether the address is in the Node object of the pod's Kubernetes node. */
  public boolean isReadFromNode() {
    return origin == Origin.HOST_EXTERNAL || origin == Origin.HOST_CONFIGURED;
  }
}
