package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.checks.NodeLossChecks;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.observation.LostPartitions;
import io.acko.domain.observation.ObservedPod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the {@link LostPartitions} that the history does not explain, because the operator has
 * missed the members that had them.
 */
final class UnseenLosses {
  private UnseenLosses() {}

  /** Returns the pods whose servers have not run since such a loss, by Aerospike namespace. */
  static SortedMap<String, List<String>> of(SafetyContext facts) {
    SortedMap<String, List<String>> affected = new TreeMap<>();
    for (NamespaceRecords records : facts.records().all()) {
      facts.observed().pods().stream()
          .flatMap(pod -> stoppedInLossSeenBy(facts, pod.name(), records.name()).stream())
          .findFirst()
          .filter(_ -> !isExplained(facts, records))
          .ifPresent(pods -> affected.put(records.name(), pods));
    }
    return affected;
  }

  private static Optional<List<String>> stoppedInLossSeenBy(
      SafetyContext facts, String pod, String namespace) {
    Optional<LostPartitions> loss =
        facts.observed().agent(pod).map(agent -> agent.losses().get(namespace));
    Optional<Duration> age =
        loss.flatMap(one -> uptime(facts, pod).map(now -> now.minus(one.uptime())));
    if (age.isEmpty() || !isAfterLastStable(facts, loss.orElseThrow(), age.get())) {
      return Optional.empty();
    }
    List<String> survivors =
        facts.observed().pods().stream()
            .filter(one -> mayHaveRunFor(facts, one, age.get()))
            .map(ObservedPod::name)
            .toList();
    // In a split, the other side still has the partitions.
    return Optional.of(
            facts.topology().pods().stream().filter(one -> !survivors.contains(one)).toList())
        .filter(_ -> survivors.size() < loss.orElseThrow().sizeBefore());
  }

  /** The evidence stays until the cluster is stable, so a silent server can be judged later. */
  private static boolean mayHaveRunFor(SafetyContext facts, ObservedPod pod, Duration time) {
    return uptime(facts, pod.name())
        .map(uptime -> uptime.compareTo(time) >= 0)
        .orElse(pod.server().isServing());
  }

  private static Optional<Duration> uptime(SafetyContext facts, String pod) {
    return facts.node(pod).flatMap(node -> node.host().uptime()).known();
  }

  /** The operator has judged everything before the last stable cluster. */
  private static boolean isAfterLastStable(SafetyContext facts, LostPartitions loss, Duration age) {
    return !age.isNegative()
        && facts
            .lastStable()
            .filter(stable -> !stable.clusterKey().equals(loss.clusterKey()))
            .filter(stable -> facts.now().minus(age).isAfter(stable.since()))
            .isPresent();
  }

  /** If the operator knows of enough absent pods, the other rules decide. */
  private static boolean isExplained(SafetyContext facts, NamespaceRecords records) {
    List<String> absent =
        Stream.of(
                records.stopped(),
                records.mayBeLost(),
                List.copyOf(NodeLossChecks.lostNodes(facts).keySet()))
            .flatMap(List::stream)
            .distinct()
            .toList();
    return records.couldHoldAllCopies(absent)
        || facts.dataLossOverride().caches().contains(records.name());
  }
}
