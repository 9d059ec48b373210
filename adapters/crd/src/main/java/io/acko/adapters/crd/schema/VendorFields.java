package io.acko.adapters.crd.schema;

import java.util.Map;
import java.util.Optional;

/**
 * Gives advice for fields that belong to a different operator. A user may copy a manifest that was
 * written for the first API version of Aerospike's own Kubernetes operator. Some of its fields do
 * not exist in this API, and the advice says what to write instead.
 */
final class VendorFields {
  private static final Map<String, String> OF_VOLUME =
      Map.of(
          "sizeInGB",
              "replace it with source.persistentVolume.size of this volume, and add the unit Gi",
          "volumeMode",
              "move it to source.persistentVolume.volumeMode of this volume, as Filesystem or Block",
          "storageClass", "move it to source.persistentVolume.storageClass of this volume",
          "path", "move it to aerospike.path of this volume");

  private VendorFields() {}

  /** Returns the advice for an unknown field of the object at a path, if it has a replacement. */
  static Optional<String> replacement(String path, String name) {
    if (path.matches(".*\\.storage\\.volumes\\[\\d+]")) {
      return Optional.ofNullable(OF_VOLUME.get(name));
    }
    if (path.equals("spec") && name.equals("aerospikeConfigSecret")) {
      return Optional.of(
          "remove it; if the server needs files from the Secret, add a volume with source.secret to spec.storage.volumes");
    }
    return Optional.empty();
  }
}
