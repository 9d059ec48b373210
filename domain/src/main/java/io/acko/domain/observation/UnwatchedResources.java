package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.ObjectRef;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The resources without an informer that were read for one reconcile.
 *
 * @param objects the result of each lookup
 * @param machines the names of the ready, schedulable Kubernetes nodes
 * @param reach for each PersistentVolume, the Kubernetes nodes that can access it; no entry if all
 *     can
 */
public record UnwatchedResources(
    SortedMap<ObjectRef, ObjectLookup> objects,
    Reading<SortedSet<String>> machines,
    SortedMap<String, Reading<SortedSet<String>>> reach) {

  /** Nothing was read. */
  public static final UnwatchedResources UNASKED =
      new UnwatchedResources(
          Collections.emptySortedMap(),
          new Reading.Unknown<>("not queried"),
          Collections.emptySortedMap());

  public UnwatchedResources {
    objects = ImmutableSortedMap.copyOf(objects);
    machines = machines.map(names -> Collections.unmodifiableSortedSet(new TreeSet<>(names)));
    reach = ImmutableSortedMap.copyOf(reach);
  }

  /** Returns the result of a lookup, which is unclear if there was none. */
  public ObjectLookup of(ObjectRef ref) {
    return objects.getOrDefault(ref, new ObjectLookup.Unclear("not queried"));
  }
}
