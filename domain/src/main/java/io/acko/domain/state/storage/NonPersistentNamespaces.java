package io.acko.domain.state.storage;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.SpecFunction;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * Finds the Aerospike namespaces whose records a pod loses when it restarts, for example because
 * they are only in memory. {@link NamespaceStorage} has the rules.
 *
 * <p>Each cause is worded to follow the namespace's name in a message, such as "is not stored on a
 * PVC".
 */
public final class NonPersistentNamespaces {
  private record Origin(ClusterSpec before, ObjectNames names) {}

  private static final SpecFunction<ObjectNames, SortedMap<String, String>> CAUSES =
      new SpecFunction<>(
          (spec, names) -> compare(spec, spec, names, (_, same) -> same.lossOnRestart()));

  private static final SpecFunction<Origin, SortedMap<String, String>> ON_PLANNED_RESTART =
      new SpecFunction<>((after, from) -> plannedLosses(from.before(), after, from.names()));

  private NonPersistentNamespaces() {}

  /** Returns the namespaces that lose their records when all pods stop. */
  public static SortedSet<String> namespaces(ClusterSpec spec, ObjectNames names) {
    return Collections.unmodifiableSortedSet(new TreeSet<>(causes(spec, names).keySet()));
  }

  /** Returns the namespaces that lose their records when all pods stop, each with the cause. */
  public static SortedMap<String, String> causes(ClusterSpec spec, ObjectNames names) {
    return CAUSES.apply(spec, names);
  }

  /** Returns whether the spec has the namespace, and a new pod finds its records. */
  public static boolean survivesRestart(ClusterSpec spec, ObjectNames names, String namespace) {
    return ServerConfig.namespaceNames(spec).contains(namespace)
        && !causes(spec, names).containsKey(namespace);
  }

  /**
   * Returns why a planned restart from one spec to another loses a pod's records of a namespace;
   * empty if it does not.
   */
  public static Optional<String> lossBySpec(
      ClusterSpec before, ClusterSpec after, ObjectNames names, String namespace) {
    return Optional.ofNullable(causes(before, names).get(namespace))
        .or(() -> Optional.ofNullable(onPlannedRestart(before, after, names).get(namespace)));
  }

  /** Like {@link #lossBySpec}, from the applied spec of a cluster to its desired spec. */
  public static Optional<String> lossInRollout(ClusterResource resource, String namespace) {
    return lossBySpec(
        resource.appliedSpec().orElse(resource.spec()),
        resource.spec(),
        resource.names(),
        namespace);
  }

  /**
   * Returns the namespaces in which a pod loses its records in a planned restart to the desired
   * spec, even if no refill empties its storage.
   */
  public static Set<String> lostInPlannedRestart(ClusterResource resource) {
    return onPlannedRestart(
            resource.appliedSpec().orElse(resource.spec()), resource.spec(), resource.names())
        .keySet();
  }

  /** Returns the namespaces whose records a pod does not find because the spec has changed. */
  public static SortedMap<String, String> changed(
      ClusterSpec before, ClusterSpec after, ObjectNames names) {
    return before.equals(after)
        ? Collections.emptySortedMap()
        : compare(before, after, names, NamespaceStorage::lossOnChangeTo);
  }

  /**
   * Returns the namespaces that a pod loses when the operator restarts it from one spec to another.
   * It does not consider a refill, or a namespace that is removed.
   */
  public static SortedMap<String, String> onPlannedRestart(
      ClusterSpec before, ClusterSpec after, ObjectNames names) {
    return ON_PLANNED_RESTART.apply(after, new Origin(before, names));
  }

  private static SortedMap<String, String> plannedLosses(
      ClusterSpec before, ClusterSpec after, ObjectNames names) {
    // A pod may already run a namespace or a rack that only the later spec has.
    SortedMap<String, String> causes =
        new TreeMap<>(compare(after, after, names, (_, same) -> same.lossOnPlannedRestart()));
    causes.putAll(
        compare(
            before,
            after,
            names,
            (old, now) -> old.lossOnChangeTo(now).or(now::lossOnPlannedRestart)));
    return Collections.unmodifiableSortedMap(causes);
  }

  /**
   * Calls {@code difference} with the old and the new storage of each namespace in each rack.
   * Returns the first result that is not empty for each namespace, by the namespace's name.
   */
  public static SortedMap<String, String> compare(
      ClusterSpec before,
      ClusterSpec after,
      ObjectNames names,
      BiFunction<NamespaceStorage, NamespaceStorage, Optional<String>> difference) {
    SortedMap<String, String> causes = new TreeMap<>();
    for (Rack rack : before.racks()) {
      List<NamespaceStorage> current = NamespaceStorage.of(before, rack, names);
      List<NamespaceStorage> next =
          before.equals(after) ? current : NamespaceStorage.of(after, after.rackOr(rack), names);
      for (NamespaceStorage old : current) {
        next.stream()
            .filter(now -> now.name().equals(old.name()))
            .flatMap(now -> difference.apply(old, now).stream())
            .forEach(cause -> causes.putIfAbsent(old.name(), cause));
      }
    }
    return Collections.unmodifiableSortedMap(causes);
  }
}
