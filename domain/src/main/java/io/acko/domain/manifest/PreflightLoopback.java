package io.acko.domain.manifest;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.config.AddressKind;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.AccessAddressType;
import io.acko.domain.spec.ObjectNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes the server and the exporter of a preflight pod listen only on 127.0.0.1.
 *
 * <p>The server has no authentication, and it can read the database's Secrets. The pod lacks some
 * labels of the database pods, so the user's own network policies may not select it. A policy of
 * the operator is not enough either, because any other policy can admit more clients.
 */
final class PreflightLoopback {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String ADDRESS = "address";
  private static final List<String> LISTENERS = List.of("service", "admin", "heartbeat", "fabric");
  private static final Set<String> POD_IP_FIELDS = Set.of("status.podIP", "status.podIPs");

  private PreflightLoopback() {}

  /**
   * Replaces the bind addresses that belong to the pod. The server still rejects a wrong address:
   *
   * <ul>
   *   <li>The address of another machine is kept, and the server fails to bind it.
   *   <li>The name of an interface becomes an alternate access address. The server resolves such an
   *       address at startup, but does not listen on it ({@code addrs_to_access} in cfg.c).
   * </ul>
   */
  static ConfFile conf(ConfFile conf) {
    List<ConfSetting> interfaces =
        conf.block("network").stream()
            .flatMap(network -> LISTENERS.stream().flatMap(name -> network.block(name).stream()))
            .flatMap(PreflightLoopback::addresses)
            .filter(PreflightLoopback::isInterface)
            .distinct()
            .map(name -> new ConfSetting(AccessAddressType.ALTERNATE.addressSetting(), name))
            .toList();
    ConfFile result = conf.change(service -> service.with(interfaces), "network", "service");
    for (String listener : LISTENERS) {
      result = result.change(PreflightLoopback::listener, "network", listener);
    }
    return result;
  }

  /**
   * Gives a container 127.0.0.1 in place of the pod's IP address. The init container writes that
   * address for {@code MY_POD_IP} and for the default admin port. A sidecar that connects to the
   * pod's address still reaches the server.
   */
  static JsonObject container(JsonObject container) {
    List<JsonObject> variables =
        new ArrayList<>(container.objects("env").map(PreflightLoopback::variable).toList());
    if (container.has("name", ObjectNames.EXPORTER_CONTAINER)) {
      variables.removeIf(ExporterSidecar::bindsEveryAddress);
      if (variables.stream().noneMatch(one -> one.has("name", ExporterSidecar.BIND_HOST))) {
        variables.add(ManifestFragments.env(ExporterSidecar.BIND_HOST, LOOPBACK));
      }
    }
    return variables.isEmpty() ? container : container.with("env", JsonArray.of(variables));
  }

  private static JsonObject variable(JsonObject variable) {
    return POD_IP_FIELDS.contains(variable.text("valueFrom", "fieldRef", "fieldPath").orElse(""))
        ? ManifestFragments.env(variable.text("name").orElse(""), LOOPBACK)
        : variable;
  }

  private static ConfBlock listener(ConfBlock section) {
    List<ConfItem> items = new ArrayList<>(section.items());
    items.removeIf(item -> item.name().equals(ADDRESS));
    Stream<String> kept =
        addresses(section)
            .filter(one -> AddressKind.of(one, /* hostNetwork= */ false) != AddressKind.ANY)
            .filter(one -> !isInterface(one));
    Stream.concat(Stream.of(LOOPBACK), kept)
        .distinct()
        .forEach(address -> items.add(new ConfSetting(ADDRESS, address)));
    return new ConfBlock(section.name(), section.label(), items);
  }

  private static Stream<String> addresses(ConfBlock section) {
    return section.settings(ADDRESS).flatMap(setting -> setting.values().stream());
  }

  private static boolean isInterface(String address) {
    // Multus can give an interface of a pod any name, as on a host.
    return AddressKind.isInterface(address, /* hostNetwork= */ true);
  }
}
