package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.config.AddressKind;
import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.aerospike.validation.ParsedConfigSection;
import io.acko.domain.spec.AccessAddressSource.Origin;
import io.acko.domain.spec.AccessAddressType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the addresses in the Aerospike configuration can work for all pods that share the
 * configuration. A configuration copied from a single machine often has addresses of that machine.
 */
final class AddressRules {
  private static final String NETWORK = "spec.aerospikeConfig.network.";
  private static final String ADDRESS = "address";
  private static final String SERVICE = "service";
  private static final String OWN_ADDRESS =
      "remove it, and select each pod's own address with spec.aerospikeNetworkPolicy.";

  /**
   * How many addresses of one setting are checked. Each address is compared with the addresses of
   * all racks, so checking a huge list would take too long.
   */
  private static final int MAX_ADDRESSES = 16;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.errorUnlessRunning(
              "bind-address-loopback",
              NETWORK + "*.address",
              "'{}' is reachable only from inside the pod, so {}",
              "remove it",
              RackStorageLayout.each(AddressRules::loopback)),
          ValidationRule.errorUnlessRunning(
              "bind-address-shared",
              NETWORK + "*.address",
              "'{}' cannot be the address of several pods, so their servers fail to start",
              "remove it",
              RackStorageLayout.each(
                  rack ->
                      Stream.of("heartbeat", "fabric")
                          .flatMap(name -> listeners(rack, name).filter(Listener::isSharedIp))
                          .map(Listener::match))),
          ValidationRule.warning(
              "bind-address-foreign",
              NETWORK + "*.address",
              "'{}' is not known to be an address or interface of the pod, and the server "
                  + "fails to start if it is not",
              "remove it, or use MY_POD_IP",
              RackStorageLayout.each(AddressRules::foreign)),
          ValidationRule.errorUnlessRunning(
              "localhost-disabled",
              NETWORK + "service.disable-localhost",
              "is {}, but the probes connect to 127.0.0.1, so no pod would become ready",
              "remove it, or remove network.service.address",
              RackStorageLayout.each(AddressRules::localhostDisabled)),
          ValidationRule.errorUnlessRunning(
              "access-address-shared",
              NETWORK + "service.access-address",
              "'{}' would be advertised by several Aerospike nodes, but clients must reach "
                  + "each node at its own address",
              OWN_ADDRESS + "accessType",
              RackStorageLayout.each(rack -> sharedAccess(rack, AccessAddressType.ACCESS))),
          ValidationRule.warning(
              "alternate-access-address-shared",
              NETWORK + "service.alternate-access-address",
              "'{}' would be advertised by several Aerospike nodes, so clients that use "
                  + "alternate addresses cannot reach each node",
              OWN_ADDRESS + "alternateAccessType",
              RackStorageLayout.each(rack -> sharedAccess(rack, AccessAddressType.ALTERNATE))),
          ValidationRule.warning(
              "access-port-closed",
              NETWORK + "service.*",
              "{} is advertised with the pod's IP address, but the server listens on port {}",
              "remove it",
              RackStorageLayout.each(
                  rack ->
                      Stream.of(AccessAddressType.values())
                          .flatMap(type -> closedPort(rack, type)))));

  private AddressRules() {}

  /** One bind address of a section of {@code network}. */
  private record Listener(RackStorageLayout rack, String section, ConfigValue address) {
    AddressKind kind() {
      return kindOf(rack, address);
    }

    boolean isSharedIp() {
      return kind() == AddressKind.FIXED_IP && podsWith(rack, section, address, "") > 1;
    }

    /**
     * Returns whether the address might not belong to the pod. The server could not bind such an
     * address. On the host network, a fixed address is accepted if only one pod uses it, because a
     * pod there can bind any address of its Kubernetes node.
     */
    boolean isForeign() {
      boolean hostNetwork = rack.input().cluster().pod().hostNetwork();
      return switch (kind()) {
        case ANY, LOOPBACK -> false;
        case PER_POD -> !hostNetwork && address.text().equals("MY_NODE_IP");
        case FIXED_IP, FIXED_NAME -> !hostNetwork || podsWith(rack, section, address, "") > 1;
      };
    }

    RuleMatch match(Object... more) {
      return rack.match(address, more);
    }
  }

  private static Stream<Listener> listeners(RackStorageLayout rack, String section) {
    return rack.network(section)
        .flatMap(stanza -> stanza.entries(ADDRESS).stream().limit(MAX_ADDRESSES))
        .map(address -> new Listener(rack, section, address));
  }

  private static AddressKind kindOf(RackStorageLayout rack, ConfigValue address) {
    return AddressKind.of(address.text(), rack.input().cluster().pod().hostNetwork());
  }

  private static Stream<RuleMatch> loopback(RackStorageLayout rack) {
    Stream<RuleMatch> clients =
        onlyLoopback(rack, SERVICE, "neither clients nor the operator can connect");
    return rack.input().cluster().size() > 1
        ? Stream.concat(
            clients,
            Stream.of("heartbeat", "fabric")
                .flatMap(name -> onlyLoopback(rack, name, "the pods cannot form a cluster")))
        : clients;
  }

  private static Stream<RuleMatch> onlyLoopback(
      RackStorageLayout rack, String section, String effect) {
    return listeners(rack, section).allMatch(one -> one.kind() == AddressKind.LOOPBACK)
        ? listeners(rack, section).map(one -> one.match(effect))
        : Stream.empty();
  }

  /**
   * Reports the bind addresses that might not belong to the pod. A heartbeat or fabric IP address
   * that several pods share is left out, because the rule {@code bind-address-shared} reports it.
   */
  private static Stream<RuleMatch> foreign(RackStorageLayout rack) {
    return Stream.concat(
            Stream.of(SERVICE, "admin").flatMap(name -> listeners(rack, name)),
            Stream.of("heartbeat", "fabric")
                .flatMap(name -> listeners(rack, name).filter(one -> !one.isSharedIp())))
        .filter(Listener::isForeign)
        .map(Listener::match);
  }

  /**
   * Reports a server that does not listen on localhost because of {@code disable-localhost}. That
   * setting only stops the server from adding 127.0.0.1 to the configured addresses. The setting is
   * harmless if the configured addresses already include localhost.
   */
  private static Stream<RuleMatch> localhostDisabled(RackStorageLayout rack) {
    List<AddressKind> bound = listeners(rack, SERVICE).map(Listener::kind).toList();
    return bound.isEmpty()
            || bound.contains(AddressKind.ANY)
            || bound.contains(AddressKind.LOOPBACK)
        ? Stream.empty()
        : rack.network(SERVICE)
            .filter(service -> service.isTrue("disable-localhost"))
            .flatMap(service -> service.entry("disable-localhost").stream())
            .map(rack::match);
  }

  private static Stream<RuleMatch> sharedAccess(RackStorageLayout rack, AccessAddressType type) {
    return rack.network(SERVICE)
        .flatMap(service -> service.entries(type.addressSetting()).stream().limit(MAX_ADDRESSES))
        .filter(
            address ->
                switch (kindOf(rack, address)) {
                  case ANY, PER_POD -> false;
                  case LOOPBACK, FIXED_IP, FIXED_NAME ->
                      podsWith(rack, SERVICE, address, type.portSetting()) > 1;
                })
        .map(rack::match);
  }

  /**
   * Counts the pods, in all racks, whose configuration has this address in the same setting.
   *
   * @param portSetting the name of a port setting. A pod counts only if it has the same value for
   *     this setting as {@code rack}. Pass an empty string to ignore the port
   */
  private static int podsWith(
      RackStorageLayout rack, String section, ConfigValue address, String portSetting) {
    List<String> sections = List.of("network", section);
    Optional<String> port = rack.entry(sections, portSetting).map(ConfigValue::canonical);
    return RackStorageLayout.of(rack.input())
        .filter(other -> other.pods() > 0)
        .filter(
            other -> other.entry(sections, portSetting).map(ConfigValue::canonical).equals(port))
        .filter(
            other ->
                other
                    .network(section)
                    .flatMap(stanza -> stanza.entries(address.parameter().name()).stream())
                    .anyMatch(one -> one.text().equals(address.text())))
        .mapToInt(RackStorageLayout::pods)
        .sum();
  }

  private static Stream<RuleMatch> closedPort(RackStorageLayout rack, AccessAddressType type) {
    return rack.network(SERVICE)
        .filter(service -> advertisesPodIp(rack, service, type))
        .flatMap(
            service ->
                service.number(type.portSetting()).equals(service.number("port"))
                    ? Stream.empty()
                    : service.entry(type.portSetting()).stream()
                        .map(port -> rack.match(port, service.number("port", 0))));
  }

  private static boolean advertisesPodIp(
      RackStorageLayout rack, ParsedConfigSection service, AccessAddressType type) {
    return service
        .entry(type.addressSetting())
        .map(address -> address.text().equals("MY_POD_IP"))
        .orElseGet(
            () ->
                rack.input().cluster().networking().advertised().stream()
                    .noneMatch(source -> source.type() == type && source.origin() != Origin.POD));
  }
}
