package io.acko.domain.policy.resources;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SurplusNamespaces;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the ConfigMap entries with which a starting pod decides whether its records are surplus.
 * None of them is a proof: the pod gets that from the running servers.
 */
final class SurplusFiles {
  static final List<String> KEYS =
      List.of(
          StartupFiles.SURPLUS_NAMESPACES,
          StartupFiles.COMMIT_ALL_NAMESPACES,
          StartupFiles.RESTART_WITNESS);

  private final SafetyContext facts;
  private final List<String> allowed;

  SurplusFiles(SafetyContext facts) {
    this.facts = facts;
    this.allowed = SurplusNamespaces.allowed(facts);
  }

  /** Returns the desired entries of a rack. */
  JsonObject of(int rack) {
    return JsonObject.build()
        .putText(StartupFiles.COMMIT_ALL_NAMESPACES, lines(SurplusNamespaces.committingAll(facts)))
        .build()
        .overlaidBy(permissions(rack));
  }

  /** Returns the entries that let a pod start empty. They must be right even if the spec waits. */
  JsonObject permissions(int rack) {
    return JsonObject.build()
        .putText(StartupFiles.SURPLUS_NAMESPACES, lines(allowed))
        .putText(StartupFiles.RESTART_WITNESS, witness(rack).map(RestartWitness::text))
        .build();
  }

  private static Optional<String> lines(List<String> names) {
    return names.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", names) + "\n");
  }

  /** The witness lasts from the record of a restart until the next pod responds or is deleted. */
  private Optional<RestartWitness> witness(int rack) {
    Optional<Disruption> restart =
        facts
            .operatorState()
            .journal()
            .current()
            .filter(entry -> entry.type() instanceof DisruptionType.Restart)
            .filter(entry -> entry.pods().size() == 1 && entry.refill().isEmpty());
    // After a loss, a file to which a reverted edit returns may have the last copy of a record.
    if (restart.isEmpty()
        || allowed.isEmpty()
        || facts.operatorState().possibleDataLoss().isPresent()) {
      return Optional.empty();
    }
    String pod = restart.get().pods().firstKey();
    String key = restart.get().clusterKey();
    boolean isOver =
        (facts.node(pod).known().isPresent()
                || facts.pod(pod).filter(ObservedPod::terminating).isPresent())
            && !facts.uids(List.of(pod)).equals(restart.get().pods());
    if (isOver || facts.topology().forPod(pod).filter(set -> set.id() == rack).isEmpty()) {
      return Optional.empty();
    }
    return facts
        .observed()
        .configMapEntry(rack, StartupFiles.RESTART_WITNESS)
        .flatMap(RestartWitness::parse)
        .filter(stored -> stored.pod().equals(pod) && stored.clusterKey().equals(key))
        .or(() -> observe(pod, key));
  }

  /** Returns a new witness, if the cluster with this key is still stable with the pod. */
  private Optional<RestartWitness> observe(String pod, String key) {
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
            .flatMap(node -> member(node.getKey(), node.getValue()).stream())
            .toList();
    SortedMap<String, Integer> factors = new TreeMap<>();
    for (String name : allowed) {
      factorInEffect(nodes.values(), name).ifPresent(factor -> factors.put(name, factor));
    }
    return others.size() == nodes.size() - 1 && !factors.isEmpty()
        ? Optional.of(new RestartWitness(pod, key, factors, others))
        : Optional.empty();
  }

  private Optional<RestartWitness.Member> member(String pod, AerospikeNodeInfo node) {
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
