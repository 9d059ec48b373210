package io.acko.domain.disruption.facts;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.storage.StorageLocation;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds emptyDir volumes that hold Aerospike data.
 *
 * <p>A volume that no namespace uses, such as a work directory, holds no Aerospike data. A pod may
 * run with the current spec or the last applied spec, so both specs are checked.
 */
public final class EphemeralStorage {
  private EphemeralStorage() {}

  /** Returns the names of the emptyDir volumes of a rack that may hold data. */
  static List<String> volumesWithData(ClusterResource resource, Rack rack) {
    return resource
        .desiredAndAppliedSpecs()
        .map(spec -> NamespaceStorage.of(spec, spec.rackOr(rack), resource.names()))
        .flatMap(List::stream)
        .flatMap(namespace -> namespace.files().stream())
        .filter(file -> file.medium() == StorageLocation.Medium.EMPTY_DIR)
        .map(StorageLocation::volume)
        .distinct()
        .toList();
  }

  /**
   * Returns whether the pod cannot have any data on persistent storage: it has no hostPath volume,
   * and all its PVCs are known to be unbound.
   */
  static boolean hasNoPersistentData(ObservedCluster observed, RackTopology topology, String pod) {
    return hasOnlyPvcs(
        topology, pod, pvc -> observed.object(pvc).filter(Pvc::isUnbound).isPresent());
  }

  /** Returns whether a pod has no hostPath volume, and each of its PVCs passes the test. */
  static boolean hasOnlyPvcs(RackTopology topology, String pod, Predicate<ObjectRef> test) {
    return topology
        .forPod(pod)
        .map(set -> set.object().body().map("spec"))
        .filter(
            spec ->
                spec.map("template").map("spec").list("volumes").maps().stream()
                    .noneMatch(volume -> volume.get("hostPath").isPresent()))
        .filter(
            spec ->
                spec.list("volumeClaimTemplates").maps().stream()
                    .map(one -> ObjectNames.pvc(one.text("metadata", "name").orElse(""), pod))
                    .allMatch(test))
        .isPresent();
  }

  /** Returns the emptyDir volumes of a pod that may hold records. */
  public static List<String> volumesAtRisk(SafetyContext context, String pod) {
    if (context.neverFormed() || hasUnusedVolumes(context, pod)) {
      return List.of();
    }
    return volumesWithData(context.observed().resource(), context.topology().rackOf(pod));
  }

  /** Returns whether no server has ever written to the emptyDir volumes of the pod. */
  static boolean hasUnusedVolumes(SafetyContext context, String name) {
    return context.facts(name).isNew()
        || context
            .pod(name)
            .filter(pod -> pod.server() == ServerContainerState.ABSENT && pod.awaitsNode())
            .isPresent();
  }
}
