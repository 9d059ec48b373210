package io.acko.domain.disruption;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.StorageLocation;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds emptyDir volumes that hold Aerospike data.
 *
 * <p>A volume that no namespace uses, such as a work directory, holds none. A pod may run with the
 * current spec or the last applied one, so both are checked.
 */
final class EphemeralStorageCheck {
  private EphemeralStorageCheck() {}

  /** Returns the names of the emptyDir volumes of a rack that may hold data. */
  static List<String> volumesWithData(ClusterResource resource, Rack rack) {
    return Stream.concat(Stream.of(resource.spec()), resource.appliedSpec().stream())
        .map(spec -> NamespaceStorage.of(spec, spec.rack(rack.id()).orElse(rack), resource.names()))
        .flatMap(List::stream)
        .flatMap(namespace -> namespace.files().stream())
        .filter(file -> file.medium() == StorageLocation.Medium.EMPTY_DIR)
        .map(StorageLocation::volume)
        .distinct()
        .toList();
  }
}
