package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.placement.Placements;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * What the operator remembers about where the records of one Aerospike namespace are.
 *
 * @param clusterKey the key of the last cluster that had all records and had finished its
 *     migrations, or {@link #NEVER_OBSERVED}
 * @param since when the operator first saw that cluster
 * @param placements where the records can be. A store has the name of its pod
 * @param stores the store of each pod in the placements, by pod name. It also has the former
 *     members that the others have recovered without, because they have older copies
 */
public record NamespaceHistory(
    String clusterKey, Instant since, Placements placements, SortedMap<String, Store> stores) {
  /** The cluster key of a history that does not begin with finished migrations. */
  public static final String NEVER_OBSERVED = "unknown";

  public NamespaceHistory {
    stores = ImmutableSortedMap.copyOf(stores);
  }

  /** Returns the history of a namespace that no pod is known to have yet. */
  public static NamespaceHistory startingAt(Instant now) {
    return new NamespaceHistory(NEVER_OBSERVED, now, Placements.NONE, new TreeMap<>());
  }

  public NamespaceHistory withPlacements(Placements other) {
    return new NamespaceHistory(clusterKey, since, other, stores);
  }

  /** Adds these stores, each in the place of an earlier store of the same pod. */
  public NamespaceHistory withStores(Map<String, Store> added) {
    SortedMap<String, Store> all = new TreeMap<>(stores);
    all.putAll(added);
    return new NamespaceHistory(clusterKey, since, placements, all);
  }

  /** Applies a change to each store. The first argument of the change is the name of the pod. */
  public NamespaceHistory withEachStore(BiFunction<String, Store, Store> change) {
    SortedMap<String, Store> all = new TreeMap<>(stores);
    all.replaceAll(change);
    return new NamespaceHistory(clusterKey, since, placements, all);
  }
}
