package io.acko.domain.disruption.facts;

import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.Limit;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.failure.Reading;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The pods that were members of the Aerospike cluster and are known to have left it. The remaining
 * nodes copy their records, unless a {@link MigrationHold} has paused that copying.
 *
 * @param pods the absent members, including those that {@code maxIgnorablePods} excludes; not empty
 * @param remaining the pods that form the cluster now
 * @param formerSize the number of members before the pods left
 */
public record AbsentMembers(List<String> pods, List<String> remaining, int formerSize) {
  /**
   * Finds the absent members by comparing the present members with the last stable cluster. If the
   * status was lost, the StatefulSets give the former members.
   *
   * @return empty if no member is absent. Also empty if the absent members are unknown, because the
   *     cluster is split or a member does not respond
   */
  public static Optional<AbsentMembers> of(SafetyContext context) {
    List<FormedCluster> clusters = FormedCluster.allOf(context.observed());
    if (clusters.size() != 1 || !clusters.getFirst().isFullyObserved()) {
      return Optional.empty();
    }
    List<String> remaining = clusters.getFirst().pods();
    List<String> former =
        context
            .lastStable()
            .map(stable -> List.copyOf(stable.pods().keySet()))
            .orElseGet(context.topology()::pods);
    List<String> absent = former.stream().filter(pod -> !remaining.contains(pod)).toList();
    return absent.isEmpty()
        ? Optional.empty()
        : Optional.of(new AbsentMembers(absent, remaining, former.size()));
  }

  /** Returns the capacity that the cluster would have with the absent members. */
  Reading<ClusterCapacity> capacity(SafetyContext context) {
    List<String> all = Stream.concat(remaining.stream(), pods.stream()).toList();
    return ClusterCapacity.of(context.observed(), all, context.now());
  }

  /**
   * Returns whether the remaining nodes are known to have no room for the records of the absent
   * pods. Their migrations then either wait until those pods are back, or fill the nodes until
   * writes stop.
   */
  boolean cannotBeCopied(SafetyContext context) {
    if (context.nodes().stream().anyMatch(node -> node.holdsMigrations() || node.isFull())) {
      return true;
    }
    return context.nodes().stream().anyMatch(node -> node.migrations().arePending())
        && capacity(context)
            .map(cluster -> cluster.whileAway(pods).breaches(Limit.Outcome.STOPS_WRITES).isEmpty())
            .is(false);
  }
}
