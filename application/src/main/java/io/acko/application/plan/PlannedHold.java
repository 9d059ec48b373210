package io.acko.application.plan;

import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.Layout;
import io.acko.domain.capacity.NamespaceLimits;
import io.acko.domain.capacity.NodeStorage;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.disruption.facts.SafetyContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Predicts a hold during the restart of a pod. When a pod leaves, the other Aerospike nodes
 * normally copy its records. If the copies would not fit, the nodes hold (pause) migrations until
 * the pod is back. During this hold, the pod's records have one running copy fewer (ADR 0096).
 *
 * @param deadline the longest hold, counted from when the pod leaves. After this time, the nodes
 *     copy the records anyway. The value is empty if the spec sets no {@code maxMigrationHold}
 * @param namespaces the replicated namespaces of the pod
 */
public record PlannedHold(String pod, Optional<Duration> deadline, List<Namespace> namespaces) {
  public PlannedHold {
    namespaces = List.copyOf(namespaces);
  }

  /**
   * What the hold means for the records of one namespace.
   *
   * @param runningCopies how many copies of the pod's records the other nodes have
   * @param refilled whether the pod restarts with empty storage, and gets its records back from the
   *     other nodes
   */
  public record Namespace(String name, int runningCopies, boolean onlyInMemory, boolean refilled) {}

  /**
   * Returns the hold for the restart in this context; empty if the other nodes would start to copy
   * the pod's records immediately.
   */
  static Optional<PlannedHold> of(SafetyContext restart, ClusterCapacity cluster) {
    if (MigrationHold.desired(restart.observed(), cluster).isZero()
        || restart.effect().endsStall()
        || cluster.whileAway(restart.targets()).exhaustsMemory()) {
      return Optional.empty();
    }
    Layout layout = cluster.layout();
    List<String> refilled = new CapacityFacts(restart, cluster).refilled(restart.targets());
    List<Namespace> namespaces = new ArrayList<>();
    for (String name : new TreeSet<>(cluster.loads().keySet())) {
      List<NodeStorage> others =
          layout.without(restart.targets()).nodes().stream()
              .flatMap(node -> Stream.ofNullable(node.namespaces().get(name)))
              .toList();
      int copies = Math.min(layout.replicas().getOrDefault(name, 1) - 1, others.size());
      boolean inMemory =
          others.stream().anyMatch(one -> one.limits().medium() == NamespaceLimits.Medium.MEMORY);
      if (copies > 0) {
        namespaces.add(new Namespace(name, copies, inMemory, refilled.contains(name)));
      }
    }
    Optional<Duration> deadline = restart.spec().lifecycle().migrations().maxHold();
    return Optional.of(new PlannedHold(restart.targets().getFirst(), deadline, namespaces));
  }
}
