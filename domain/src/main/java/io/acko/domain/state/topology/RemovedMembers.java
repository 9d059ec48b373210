package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Rack;
import io.acko.domain.status.PersistedOperatorState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The members of one rack that are missing, because the rack's StatefulSet was deleted or scaled
 * down. A user or another controller has done that, or the operator has abandoned its own
 * scale-down. No check has shown that the other Aerospike nodes have their records, so the operator
 * restores the removed pods.
 *
 * @param rack the rack ID
 * @param pods the names of the removed pods
 * @param deleted true if the StatefulSet is gone, and false if it was scaled down
 */
public record RemovedMembers(int rack, List<String> pods, boolean deleted) {
  public RemovedMembers {
    pods = List.copyOf(pods);
  }

  /**
   * Returns one entry for each affected rack. A rack that the spec no longer lists counts too,
   * until the operator has scaled its members down.
   */
  public static List<RemovedMembers> of(ObservedCluster observed) {
    RackTopology topology = RackTopology.of(observed);
    List<RemovedMembers> all = new ArrayList<>();
    for (RackStatefulSet set : topology.lackingMembers()) {
      if (!set.object().terminating()) {
        List<String> pods = set.retainedPods().subList(set.replicas(), set.retainedReplicas());
        all.add(new RemovedMembers(set.id(), pods, /* deleted= */ false));
      }
    }
    for (int rack : knownRacks(observed)) {
      if (topology.forRack(rack).isPresent()) {
        continue;
      }
      List<String> pods =
          IntStream.range(0, memberCount(observed, rack))
              .mapToObj(ordinal -> observed.names().pod(rack, ordinal))
              .toList();
      if (!pods.isEmpty()) {
        all.add(new RemovedMembers(rack, pods, /* deleted= */ true));
      }
    }
    return all;
  }

  /** Returns the pods that something other than the operator has stopped by a scale-down. */
  public List<String> scaledDownFromOutside(ObservedCluster observed) {
    List<String> own = observed.storedState().disruption().podsToRestore();
    return pods.stream().filter(pod -> !deleted && !own.contains(pod)).toList();
  }

  private static List<Integer> knownRacks(ObservedCluster observed) {
    return observed
        .resource()
        .desiredAndAppliedSpecs()
        .flatMap(spec -> spec.racks().stream())
        .map(Rack::id)
        .distinct()
        .toList();
  }

  /**
   * Returns the replica count that a rack needs to run the pods that may have records. If the
   * status records no stable cluster, for example because the Go operator wrote it, the rack's size
   * in the applied spec is used instead.
   */
  public static int memberCount(ObservedCluster observed, int rack) {
    PersistedOperatorState stored = observed.storedState();
    if (stored.disruption().lastStable().isPresent()) {
      return RackStatefulSet.stableReplicas(observed.names().statefulSet(rack).name(), stored);
    }
    return observed
        .spec()
        .rack(rack)
        .flatMap(_ -> observed.resource().appliedSpec())
        .map(applied -> applied.sizeOf(rack))
        .orElse(0);
  }
}
