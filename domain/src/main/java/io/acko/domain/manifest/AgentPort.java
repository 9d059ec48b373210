package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Selects the port on which a pod's agent reports its {@link AgentState}. */
public final class AgentPort {
  /** Far from the usual ports of web servers, because a sidecar need not declare its port. */
  private static final int DEFAULT = 13_009;

  private AgentPort() {}

  /**
   * Returns the port, which is the same in all racks. Pods on the host network get none, because a
   * firewall may protect only the known ports, and other programs may use any port.
   */
  public static Optional<Integer> of(ClusterSpec spec) {
    if (spec.pod().hostNetwork()) {
      return Optional.empty();
    }
    Set<Integer> taken = new HashSet<>();
    ServerConfig.ofRacks(spec)
        .forEach(
            config -> {
              taken.addAll(AdminPort.takenPorts(spec, config));
              config.adminPort().ifPresent(taken::add);
            });
    return Stream.iterate(DEFAULT, port -> port + 1)
        .filter(port -> !taken.contains(port))
        .findFirst();
  }

  /** Returns the agents that may respond. */
  public static List<AerospikeEndpoint> toQuery(ObservedCluster observed) {
    return observed.pods().stream()
        .filter(pod -> pod.hasAgent() && !pod.terminating() && !observed.isOnLostNode(pod))
        .flatMap(pod -> endpoint(observed.withLastValidSpec().spec(), pod).stream())
        .toList();
  }

  private static Optional<AerospikeEndpoint> endpoint(ClusterSpec spec, ObservedPod pod) {
    ObservedPod.Network network = pod.network();
    return network
        .podIp()
        .filter(_ -> !network.podIp().equals(network.hostIp()))
        .flatMap(ip -> of(spec).map(port -> new AerospikeEndpoint(pod.name(), ip, port)));
  }
}
