package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.util.Optional;

/**
 * How an address that servers tell clients is found.
 *
 * @param nodePort whether the port is one that the host has for the pod's Service
 */
public record AccessAddressSource(AccessAddressType channel, Origin origin, boolean nodePort) {

  /** Where an address comes from. */
  public enum Origin {
    POD,
    HOST,
    /** The host's address for the outside, which the pod itself cannot know. */
    HOST_EXTERNAL,
    /** What the administrator wrote on the host. */
    HOST_CONFIGURED,
    /** What the pod's own balancer was given. */
    BALANCER
  }

  /** Parses one access type of {@code aerospikeNetworkPolicy}; absent if it is unknown. */
  static Optional<AccessAddressSource> read(
      AccessAddressType channel, JsonObject policy, NetworkSettings.ServiceType via) {
    String type = policy.text(channel.field()).orElse("pod");
    boolean nodePort = via == NetworkSettings.ServiceType.NODE_PORT;
    return switch (type) {
      case "pod" -> Optional.of(new AccessAddressSource(channel, Origin.POD, false));
      case "hostInternal" -> Optional.of(new AccessAddressSource(channel, Origin.HOST, nodePort));
      case "hostExternal" ->
          Optional.of(
              via == NetworkSettings.ServiceType.LOAD_BALANCER
                  ? new AccessAddressSource(channel, Origin.BALANCER, false)
                  : new AccessAddressSource(channel, Origin.HOST_EXTERNAL, nodePort));
      case "configuredIP" ->
          Optional.of(new AccessAddressSource(channel, Origin.HOST_CONFIGURED, nodePort));
      default -> Optional.empty();
    };
  }

  /** What stands in the file for the address. */
  public String address() {
    return switch (origin) {
      case POD -> "MY_POD_IP";
      case HOST -> "MY_NODE_IP";
      case HOST_EXTERNAL, HOST_CONFIGURED, BALANCER -> channel.addressPlaceholder();
    };
  }

  /** Whether the pod cannot know it by itself and has to be told. */
  public boolean isTold() {
    return nodePort || isAddressTold();
  }

  /** Whether the address itself has to be told. */
  public boolean isAddressTold() {
    return switch (origin) {
      case POD, HOST -> false;
      case HOST_EXTERNAL, HOST_CONFIGURED, BALANCER -> true;
    };
  }
}
