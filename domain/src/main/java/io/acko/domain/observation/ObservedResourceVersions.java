package io.acko.domain.observation;

import io.acko.domain.api.Provisional;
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
import java.util.stream.Stream;

/**
 * The resource versions of the objects from which the operator decides to restart, remove or stop a
 * pod: the AerospikeCluster, its StatefulSets, pods and PVCs. Comparing them with a later read
 * shows whether the decision was based on outdated objects (ADR 0036).
 */
@Provisional
public record ObservedResourceVersions(SortedMap<ObjectRef, ResourceVersion> all) {
  /** The versions of a cluster that does not exist. */
  public static final ObservedResourceVersions NONE =
      new ObservedResourceVersions(Collections.emptySortedMap());

  public ObservedResourceVersions {
    all = ImmutableSortedMap.copyOf(all);
  }

  public static ObservedResourceVersions of(ObservedCluster view) {
    TreeMap<ObjectRef, ResourceVersion> all = new TreeMap<>();
    ClusterResource resource = view.resource();
    all.put(new ObjectNames(resource.key()).self(), resource.version());
    Stream.of(ObjectKind.STATEFUL_SET, ObjectKind.PERSISTENT_VOLUME_CLAIM)
        .flatMap(view::objects)
        .forEach(object -> all.put(object.ref(), object.version()));
    view.pods().forEach(pod -> all.put(pod.ref(), pod.version()));
    return new ObservedResourceVersions(all);
  }

  /** Returns the first object that has a different version, or exists on only one side. */
  public Optional<ObjectRef> firstDifference(ObservedResourceVersions other) {
    return Stream.concat(all.keySet().stream(), other.all.keySet().stream())
        .filter(ref -> !Objects.equals(all.get(ref), other.all.get(ref)))
        .min(ObjectRef::compareTo);
  }
}
