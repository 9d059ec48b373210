package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides when a rack's ConfigMap has a {@link RestartWitness}. */
public final class RestartWitnesses {
  private RestartWitnesses() {}

  /** Returns the stored witness, until the next pod of its restart responds or is deleted. */
  public static Optional<RestartWitness> stillValid(SafetyContext facts, int rack) {
    return facts
        .observed()
        .configMapEntry(rack, StartupFiles.RESTART_WITNESS)
        .flatMap(RestartWitness::parse)
        .filter(
            stored ->
                restart(facts, rack).filter(entry -> lasts(facts, entry, stored)).isPresent());
  }

  private static boolean lasts(SafetyContext facts, Disruption restart, RestartWitness witness) {
    String pod = witness.pod();
    boolean isOver =
        !facts.uids(List.of(pod)).equals(restart.pods())
            && (facts.node(pod).known().isPresent()
                || facts.pod(pod).filter(ObservedPod::terminating).isPresent());
    return restart.pods().containsKey(pod)
        && restart.clusterKey().equals(witness.clusterKey())
        && !isOver;
  }

  private static Optional<Disruption> restart(SafetyContext facts, int rack) {
    return facts
        .operatorState()
        .journal()
        .current()
        .filter(entry -> entry.type() instanceof DisruptionType.Restart)
        .filter(entry -> entry.pods().size() == 1 && entry.refill().isEmpty())
        .filter(
            entry ->
                facts
                    .topology()
                    .forPod(entry.pods().firstKey())
                    .filter(set -> set.id() == rack)
                    .isPresent());
  }

  /**
   * Returns a new witness for the recorded restart of a pod in this rack. There is none unless the
   * cluster is still the one that has passed the safety checks.
   */
  public static Optional<RestartWitness> observe(SafetyContext facts, int rack) {
    return restart(facts, rack)
        .flatMap(entry -> observe(facts, entry.pods().firstKey(), entry.clusterKey()));
  }

  private static Optional<RestartWitness> observe(SafetyContext facts, String pod, String key) {
    Optional<FormedCluster> cluster =
        FormedCluster.settled(facts.observed())
            .filter(one -> one.key().equals(key) && one.pods().contains(pod));
    if (cluster.isEmpty()) {
      return Optional.empty();
    }
    SortedMap<String, AerospikeNodeInfo> nodes = cluster.get().nodes();
    List<RestartWitness.Member> others =
        nodes.entrySet().stream()
            .filter(node -> !node.getKey().equals(pod))
            .flatMap(node -> member(facts, node.getKey(), node.getValue()).stream())
            .toList();
    RunningConfig own = Objects.requireNonNull(nodes.get(pod)).service().config();
    SortedMap<String, Integer> factors = new TreeMap<>();
    for (String name : SurplusNamespaces.allowed(facts)) {
      // The pod must not stop with an acknowledged write that has not reached its replica yet.
      if (CommitLevel.is(own, name, CommitLevel.ALL)) {
        factorInEffect(nodes.values(), name).ifPresent(factor -> factors.put(name, factor));
      }
    }
    return others.size() == nodes.size() - 1 && !factors.isEmpty()
        ? Optional.of(new RestartWitness(pod, key, factors, others))
        : Optional.empty();
  }

  private static Optional<RestartWitness.Member> member(
      SafetyContext facts, String pod, AerospikeNodeInfo node) {
    String host = facts.observed().names().podAddress(pod);
    return node.membership()
        .generation()
        .flatMap(
            generation ->
                node.host()
                    .uptime()
                    .map(
                        uptime -> new RestartWitness.Member(host, generation, uptime, facts.now())))
        .known();
  }

  /** Returns the factor, if all nodes have it and could keep it without one of them. */
  private static Optional<Integer> factorInEffect(
      Collection<AerospikeNodeInfo> nodes, String namespace) {
    List<Integer> factors =
        nodes.stream()
            .map(node -> node.namespaces().known().map(all -> all.get(namespace)))
            .map(one -> one.flatMap(found -> found.replicationFactor().known()).orElse(0))
            .distinct()
            .toList();
    return factors.stream()
        .filter(factor -> factors.size() == 1 && factor >= 2 && factor < nodes.size())
        .findFirst();
  }
}
