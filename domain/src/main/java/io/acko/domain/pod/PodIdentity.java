package io.acko.domain.pod;

import io.acko.domain.aerospike.info.HostAndPort;
import java.util.Optional;

/**
 * What a pod's environment says about the pod.
 *
 * @param servicePort the service port of its server, which it also assumes for the other servers
 * @param adminPort a port that still accepts connections at {@code proto-fd-max}
 * @param agentPort where its agent and the other agents report their state
 */
public record PodIdentity(
    String name, int servicePort, Optional<Integer> adminPort, Optional<Integer> agentPort) {
  public static final String LOOPBACK = "127.0.0.1";

  /** Describes a pod whose agent reports no state. */
  public PodIdentity(String name, int servicePort, Optional<Integer> adminPort) {
    this(name, servicePort, adminPort, Optional.empty());
  }

  /** Returns the address at which the pod watches its own server. */
  public HostAndPort ownServer() {
    return new HostAndPort(LOOPBACK, adminPort.orElse(servicePort));
  }

  /** Returns the service port on a host. */
  public HostAndPort serverOn(String host) {
    return new HostAndPort(host, servicePort);
  }

  /** Returns whether a DNS name of the form {@code POD.SERVICE...} is this pod's. */
  public boolean hasHost(String host) {
    return host.startsWith(name + ".");
  }
}
