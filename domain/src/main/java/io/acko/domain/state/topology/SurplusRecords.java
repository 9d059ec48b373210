package io.acko.domain.state.topology;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * What the operator can see of the pods' decisions about surplus records. A pod's records are
 * surplus if the running servers hold every replica without it. The pod then starts empty.
 */
public final class SurplusRecords {
  /**
   * A pod gives a namespace without stored records this setting with the value 1. That tells the
   * operator about exactly this server process, whatever port is blocked. The setting does nothing
   * on empty storage (server 8.1.2).
   */
  public static final String MARKER = "defrag-startup-minimum";

  /** Describes a pod for which {@link #mayAwaitCopies} is true. */
  private static final String MAY_BE_WAITING =
      "is loading its data, or waits until the other servers have copied its records so that it can start empty";

  private SurplusRecords() {}

  /** Returns the Aerospike namespaces in which the ConfigMaps let a pod start empty. */
  public static List<String> allowed(ObservedCluster observed) {
    return observed
        .objects(ObjectKind.CONFIG_MAP)
        .flatMap(one -> one.body().text("data", StartupFiles.SURPLUS_NAMESPACES).stream())
        .flatMap(String::lines)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns whether the pod's server says that it has loaded no stored record. */
  public static boolean hasStartedEmpty(ObservedCluster observed, String pod, String namespace) {
    return observed
            .node(pod)
            .map(node -> node.service().config())
            .map(
                config ->
                    config.has(RunningConfig.namespace(namespace), "storage-engine." + MARKER, "1"))
            .is(true)
        && observed
            .resource()
            .desiredAndAppliedSpecs()
            .noneMatch(spec -> setsMarker(spec, observed.names()));
  }

  private static boolean setsMarker(ClusterSpec spec, ObjectNames names) {
    return ServerConfig.ofRacks(spec)
        .flatMap(config -> config.namespaces(names, spec).stream())
        .flatMap(namespace -> namespace.stanza("storage-engine").stream())
        .anyMatch(engine -> engine.number(MARKER, 0).equals(BigInteger.ONE));
  }

  /** Describes the pod's wait for the other servers to copy its records, if it may be waiting. */
  public static Optional<String> waitOf(ObservedCluster observed, ObservedPod pod) {
    return observed
        .agent(pod.name())
        .map(agent -> agent.awaited(AgentWait.Kind.COPIES).map(AgentWait::text))
        .orElseGet(() -> Optional.of(MAY_BE_WAITING).filter(_ -> mayAwaitCopies(observed, pod)));
  }

  /**
   * Returns whether the pod probably waits for the other servers to copy its records. From outside,
   * that looks like a server that is still loading its files.
   */
  private static boolean mayAwaitCopies(ObservedCluster observed, ObservedPod pod) {
    List<AerospikeNodeInfo> others =
        observed.pods().stream()
            .flatMap(one -> observed.node(one.name()).known().stream())
            .toList();
    return pod.server() == ServerContainerState.RUNNING
        && !WaitingServers.respondsOrWaits(observed, pod.name())
        && others.size() == observed.pods().size() - 1
        && others.stream().allMatch(node -> node.membership().size().is(others.size()))
        && others.stream()
            .anyMatch(node -> node.migrations().arePending() && !node.holdsMigrations())
        && !allowed(observed).isEmpty();
  }
}
