package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.config.ServerPort;
import io.acko.domain.pod.PodVariables;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the admin port. On this port, a server of version 8.1 or later answers info requests even
 * when clients have used up all connections ({@code proto-fd-max}); see ADR 0095.
 *
 * <p>The default port is set in the pod template, and the init container adds it to the
 * configuration. The port cannot be in the ConfigMap. During an upgrade, a server of version 8.0
 * may start from the same ConfigMap, and that version has no admin port.
 */
public final class AdminPort {
  /** The variable that holds the port number, for the init container and the probes. */
  public static final String VARIABLE = PodVariables.ADMIN_PORT;

  /**
   * The default admin port. Port 3003 is avoided, because it used to be the info port and may still
   * be open in firewalls.
   */
  private static final int DEFAULT = 3008;

  private AdminPort() {}

  /**
   * Returns the configured port, or else the default. Pods on the host network get no default,
   * because a firewall may protect only the known ports, and other programs may use any port.
   */
  static Optional<Integer> of(ClusterSpec spec, ServerConfig config, ClusterDefaults defaults) {
    if (config.adminPort().isPresent()) {
      return config.adminPort();
    }
    if (!defaults.opensAdminPort()
        || spec.pod().hostNetwork()
        || !ServerConfig.supportsAdminPort(spec)) {
      return Optional.empty();
    }
    Set<Integer> taken = takenPorts(spec, config);
    return Stream.iterate(DEFAULT, port -> port + 1)
        .filter(port -> !taken.contains(port))
        .findFirst();
  }

  /** Returns the ports of the server, except its admin port, and those of the other containers. */
  static Set<Integer> takenPorts(ClusterSpec spec, ServerConfig config) {
    Set<Integer> taken = new HashSet<>();
    taken.add(spec.monitoring().port());
    Stream.of(ServerPort.values()).map(config::number).forEach(taken::add);
    Stream.concat(spec.pod().sidecars().stream(), spec.pod().initContainers().stream())
        .flatMap(container -> container.objects("ports"))
        .forEach(port -> port.integer("containerPort").ifPresent(taken::add));
    return taken;
  }
}
