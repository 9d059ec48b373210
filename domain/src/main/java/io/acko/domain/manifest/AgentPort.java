package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Selects the port on which a pod's agent reports its {@link AgentState}. */
public final class AgentPort {
  /** Far from the usual ports of web servers, because a sidecar need not declare its port. */
  private static final int DEFAULT = 13_009;

  /** How far {@link #DEFAULT} is from the default service port. */
  private static final int DISTANCE = 10_009;

  /** Kubernetes and the kernel assign higher ports of a machine. */
  private static final int FIRST_NODE_PORT = 30_000;

  private AgentPort() {}

  /**
   * Returns the port of a rack. It is normally the same in all racks. But clusters that share a
   * machine's network have different service ports, so there the port keeps its distance from the
   * service port.
   */
  public static int of(ClusterSpec spec, Rack rack) {
    int service = ServerConfig.of(spec, rack).servicePort();
    return firstFree(spec, firstChoice(spec.pod().hostNetwork(), service));
  }

  private static int firstFree(ClusterSpec spec, int firstChoice) {
    Set<Integer> taken = new HashSet<>();
    ServerConfig.ofRacks(spec)
        .forEach(
            config -> {
              taken.addAll(AdminPort.takenPorts(spec, config));
              config.adminPort().ifPresent(taken::add);
            });
    return Stream.iterate(firstChoice, port -> port + 1)
        .filter(port -> !taken.contains(port))
        .findFirst()
        .orElseThrow();
  }

  private static int firstChoice(boolean isOnHostNetwork, int service) {
    if (!isOnHostNetwork) {
      return DEFAULT;
    }
    return service + DISTANCE < FIRST_NODE_PORT ? service + DISTANCE : service - DISTANCE;
  }

  /** Returns the agents that may respond. */
  public static List<AerospikeEndpoint> toQuery(ObservedCluster observed) {
    return observed.pods().stream()
        .filter(pod -> pod.hasAgent() && !pod.terminating() && !observed.isOnLostNode(pod))
        .flatMap(pod -> endpoint(observed.withLastValidSpec().spec(), pod).stream())
        .toList();
  }

  private static Optional<AerospikeEndpoint> endpoint(ClusterSpec spec, ObservedPod pod) {
    // During a rollout, the pod can have another network and service port than the spec.
    ObservedPod.Network network = pod.network();
    int port =
        firstFree(
            spec, firstChoice(network.podIp().equals(network.hostIp()), network.servicePort()));
    return network.podIp().map(ip -> new AerospikeEndpoint(pod.name(), ip, port));
  }
}
