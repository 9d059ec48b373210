package io.acko.domain.capacity;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.failure.Reading;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the limits that an edit of the spec makes tighter, for example through smaller storage or
 * more replicas. It compares only the two specs, so it also works while no server reports its
 * usage.
 */
public final class TighterLimits {
  /**
   * An arbitrary amount of system memory. The value does not matter, because both specs are
   * evaluated with the same amount.
   */
  private static final double SYSTEM_BYTES = 0x1p40;

  private TighterLimits() {}

  /**
   * Returns the limits that the same records would reach sooner with the later spec. A change in
   * the number of pods does not count. The real data is unknown here, so both specs are evaluated
   * with one imaginary record. The amounts in the result are those of that record.
   */
  public static List<Usage> between(ClusterSpec earlier, ClusterSpec later, ObjectNames names) {
    List<Usage> tighter = new ArrayList<>();
    for (Rack rack : later.racks()) {
      // A new rack gets its records from all the old racks.
      List<Usage> before =
          earlier.rack(rack.id()).map(List::of).orElse(earlier.racks()).stream()
              .flatMap(old -> ofOneRecord(earlier, old, earlier.size(), names))
              .toList();
      ofOneRecord(later, rack, earlier.size(), names)
          .filter(usage -> isTighter(usage, before))
          .forEach(tighter::add);
    }
    return tighter;
  }

  private static boolean isTighter(Usage usage, List<Usage> before) {
    return before.stream().anyMatch(old -> old.namespace().equals(usage.namespace()))
        && before.stream()
            .noneMatch(old -> old.hasSameLimitAs(usage) && old.ratio() >= usage.ratio());
  }

  private static Stream<Usage> ofOneRecord(
      ClusterSpec spec, Rack rack, int pods, ObjectNames names) {
    NodeMemory memory = new NodeMemory(SYSTEM_BYTES, /* otherBytes= */ 0, NodeMemory.limitIn(spec));
    return NamespaceLimits.blocks(spec, rack, names).values().stream()
        .flatMap(namespace -> ofOneRecord(namespace, pods, memory).stream());
  }

  private static List<Usage> ofOneRecord(ConfBlock namespace, int pods, NodeMemory memory) {
    String name = String.join("", namespace.label());
    NamespaceLimits limits = NamespaceLimits.UNMEASURED.configuredBy(namespace);
    SortedMap<String, Load.OfSet> sets = new TreeMap<>();
    limits.quotas().keySet().forEach(set -> sets.put(set, new Load.OfSet(1, 1)));
    Load record =
        new Load(
            1,
            1,
            Load.INDEX_ENTRY_BYTES,
            LargeRecords.NONE,
            sets,
            /* evictable= */ true,
            Optional.empty());
    NodeCapacity node =
        new NodeCapacity(
            "any",
            new Reading.Unknown<>("not reported"),
            Map.of(name, NodeStorage.empty(limits)),
            memory,
            NodeCapacity.Start.SAME_ID);
    int replicas = Math.min(ReplicationFactors.factorOf(namespace), pods);
    return new NodeForecast(node, Map.of(name, record.times(replicas))).usages();
  }
}
