package io.acko.domain.observation;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * In which versions a view shows what a disruption rests on: the resource, with what it says was
 * announced and which nodes left, its StatefulSets, and its pods; of one that is being deleted its
 * claims too (ADR 0036).
 */
public record ObservedResourceVersions(SortedMap<ObjectRef, ResourceVersion> all) {
  /** Of a cluster that is not there. */
  public static final ObservedResourceVersions NONE =
      new ObservedResourceVersions(Collections.emptySortedMap());

  public ObservedResourceVersions {
    all = ImmutableSortedMap.copyOf(all);
  }

  public static ObservedResourceVersions of(ObservedCluster view) {
    TreeMap<ObjectRef, ResourceVersion> all = new TreeMap<>();
    ClusterResource resource = view.resource();
    all.put(new ObjectNames(resource.key()).self(), resource.version());
    view.objects()
        .forEach(
            (ref, object) -> {
              if (ref.kind() == ObjectKind.STATEFUL_SET
                  || (ref.kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM && resource.deleting())) {
                all.put(ref, object.version());
              }
            });
    view.pods().forEach(pod -> all.put(new ObjectRef(ObjectKind.POD, pod.name()), pod.version()));
    return new ObservedResourceVersions(all);
  }

  /** What another shows in another version, or alone; nothing if both show the same. */
  public Optional<ObjectRef> firstDifference(ObservedResourceVersions other) {
    TreeMap<ObjectRef, ResourceVersion> either = new TreeMap<>(all);
    either.putAll(other.all);
    return either.keySet().stream()
        .filter(ref -> !Objects.equals(all.get(ref), other.all.get(ref)))
        .findFirst();
  }
}
