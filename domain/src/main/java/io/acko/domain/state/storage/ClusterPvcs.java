package io.acko.domain.state.storage;

import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.RackTopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The PVCs of a cluster: those labelled with its UID, and those whose full name matches one of its
 * StatefulSets.
 */
public record ClusterPvcs(List<Pvc> all) {

  public ClusterPvcs {
    all = List.copyOf(all);
  }

  public static ClusterPvcs of(ObservedCluster observed) {
    RackTopology topology = RackTopology.of(observed);
    List<Pvc> all = new ArrayList<>();
    for (ObservedObject object : observed.objects().values()) {
      if (object.ref().kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM) {
        marked(observed, object).or(() -> unmarked(observed, topology, object)).ifPresent(all::add);
      }
    }
    return new ClusterPvcs(all);
  }

  /**
   * Returns the PVCs of a pod that are being deleted. They disappear as soon as the pod is gone.
   */
  public List<Pvc> beingDeleted(String pod) {
    return all.stream().filter(pvc -> pvc.pod().equals(pod) && pvc.object().terminating()).toList();
  }

  /** Returns the cluster UID label of a PVC. */
  public static Optional<String> clusterUid(ObservedObject pvc) {
    return pvc.label(ObjectNames.CLUSTER_UID_LABEL);
  }

  /** Returns whether a PVC records that its pod was removed from the cluster. */
  public static boolean isMarkedStale(ObservedObject pvc) {
    return pvc.body().map("metadata").map("annotations").isTrue(ObjectNames.STALE);
  }

  /**
   * Returns whether this cluster has created the PVC since it was last stable. The PVC's pod may
   * have joined while the operator was not watching, so the PVC may have the only copy of some
   * records and must not count as stale.
   */
  public static boolean isOfUnfinishedScaleUp(ObservedCluster observed, ObservedObject pvc) {
    ClusterResource resource = observed.resource();
    return !isMarkedStale(pvc)
        && pvc.label(ObjectNames.INSTANCE_LABEL).equals(Optional.of(resource.key().name()))
        && clusterUid(pvc).stream().allMatch(resource.uid().text()::equals)
        && observed.storedState().journal().scaleDown().isEmpty()
        && observed
            .storedState()
            .disruption()
            .lastStable()
            .flatMap(stable -> pvc.creationTime().filter(stable.since()::isBefore))
            .isPresent();
  }

  /**
   * Returns whether the pod has a bound PVC that is neither stale nor being deleted. The PVCs are
   * found by their names, because the StatefulSet may not exist yet.
   */
  public static boolean hasCurrentVolume(ObservedCluster observed, String pod) {
    return observed
        .objects(ObjectKind.PERSISTENT_VOLUME_CLAIM)
        .filter(pvc -> pvc.ref().name().endsWith("-" + pod))
        .anyMatch(ClusterPvcs::mayHaveCurrentData);
  }

  static boolean mayHaveCurrentData(ObservedObject pvc) {
    return !Pvc.isUnbound(pvc) && !pvc.terminating() && !isMarkedStale(pvc);
  }

  /** Recognizes a PVC that is labelled with this cluster's UID, its rack and its volume. */
  private static Optional<Pvc> marked(ObservedCluster observed, ObservedObject object) {
    return object
        .label(ObjectNames.RACK_LABEL)
        .filter(_ -> clusterUid(object).equals(Optional.of(observed.resource().uid().text())))
        .flatMap(text -> JsonValue.of(text).asInteger())
        .flatMap(
            rack ->
                object
                    .label(ObjectNames.VOLUME_LABEL)
                    .flatMap(
                        volume ->
                            claim(
                                object, volume, rack, observed.names().statefulSet(rack).name())));
  }

  /**
   * Recognizes a PVC by its instance label, and by a name that an existing StatefulSet would give
   * it.
   */
  private static Optional<Pvc> unmarked(
      ObservedCluster observed, RackTopology topology, ObservedObject object) {
    return topology.statefulSets().stream()
        .filter(
            _ ->
                object
                    .label(ObjectNames.INSTANCE_LABEL)
                    .equals(Optional.of(observed.resource().key().name())))
        .flatMap(
            set ->
                set.pvcTemplateNames()
                    .flatMap(volume -> claim(object, volume, set.id(), set.name()).stream()))
        .findFirst();
  }

  private static Optional<Pvc> claim(ObservedObject object, String volume, int rack, String set) {
    String prefix = volume + "-" + set + "-";
    String name = object.ref().name();
    return name.startsWith(prefix)
        ? JsonValue.of(name.substring(prefix.length()))
            .asInteger()
            .filter(ordinal -> name.equals(prefix + ordinal))
            .map(ordinal -> new Pvc(object, volume, rack, set, ordinal))
        : Optional.empty();
  }
}
