package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.checks.NodeLossChecks;
import io.acko.domain.disruption.facts.DataLossOverride;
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

  /** Returns the pods that were missing from such a cluster, by Aerospike namespace. */
  static SortedMap<String, List<String>> of(SafetyContext facts) {
    SortedMap<String, List<String>> affected = new TreeMap<>();
    for (NamespaceRecords records : facts.records().all()) {
      String name = records.name();
      List<String> members =
          facts.observed().pods().stream()
              .map(ObservedPod::name)
              .filter(pod -> lossSinceStable(facts, pod, name).isPresent())
              .toList();
      if (!members.isEmpty() && !isExplained(facts, records)) {
        affected.put(
            name, facts.topology().pods().stream().filter(pod -> !members.contains(pod)).toList());
      }
    }
    return affected;
  }

  /** The operator has judged everything before the last stable cluster. */
  private static Optional<LostPartitions> lossSinceStable(
      SafetyContext facts, String pod, String namespace) {
    Optional<Duration> uptime = facts.node(pod).flatMap(node -> node.host().uptime()).known();
    return facts
        .observed()
        .agent(pod)
        .map(agent -> agent.losses().get(namespace))
        .filter(
            loss ->
                uptime
                    .filter(now -> isAfterLastStable(facts, loss, now.minus(loss.uptime())))
                    .isPresent());
  }

  private static boolean isAfterLastStable(SafetyContext facts, LostPartitions loss, Duration age) {
    return !age.isNegative()
        && facts
            .lastStable()
            .filter(stable -> !stable.clusterKey().equals(loss.clusterKey()))
            .filter(stable -> facts.now().minus(age).isAfter(stable.since()))
            .isPresent();
  }

  /** If the operator knows of enough absent pods, or of a consent, the other rules decide. */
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
        || facts.dataLossOverride().caches().contains(records.name())
        || facts.dataLossOverride().covers(records.name(), DataLossOverride.Loss.RECORDS);
  }
}
