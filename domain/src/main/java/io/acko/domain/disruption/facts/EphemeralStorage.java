package io.acko.domain.disruption.facts;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.StorageLocation;
import java.util.List;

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
