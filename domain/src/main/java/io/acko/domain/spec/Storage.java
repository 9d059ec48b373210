package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The volumes of a cluster or rack.
 *
 * @param cleanupThreads how many volumes of a pod are initialized or wiped in parallel
 * @param classesDeletedOnRestart the storage classes whose PVCs are deleted on a planned restart,
 *     so that the pod can move to another Kubernetes node; empty unless {@code
 *     deleteLocalStorageOnRestart} is set
 * @param localClasses the storage classes whose volumes exist on one Kubernetes node only
 */
public record Storage(
    List<Volume> volumes,
    int cleanupThreads,
    List<String> classesDeletedOnRestart,
    List<String> localClasses) {

  /** No volumes. */
  public static final Storage NONE =
      new Storage(
          /* volumes= */ List.of(),
          /* cleanupThreads= */ 1,
          /* classesDeletedOnRestart= */ List.of(),
          /* localClasses= */ List.of());

  public Storage {
    volumes = List.copyOf(volumes);
    classesDeletedOnRestart = List.copyOf(classesDeletedOnRestart);
    localClasses = List.copyOf(localClasses);
  }

  static Storage read(JsonObject storage) {
    return new Storage(
        storage.objects("volumes").map(volume -> Volume.read(volume, storage)).toList(),
        storage.integer("cleanupThreads").filter(threads -> threads > 0).orElse(1),
        storage.isTrue("deleteLocalStorageOnRestart")
            ? storage.list("localStorageClasses").texts()
            : List.of(),
        storage.list("localStorageClasses").texts());
  }

  /** Returns the volumes that are backed by PVCs, in spec order. */
  public List<Volume> pvcVolumes() {
    return volumes.stream()
        .filter(volume -> volume.source() instanceof VolumeSource.PvcTemplate)
        .toList();
  }

  /** Returns the volume with this name, if it is backed by a PVC. */
  public Optional<Volume> pvcVolume(String name) {
    return pvcVolumes().stream().filter(volume -> volume.name().equals(name)).findFirst();
  }

  /** Returns the PVC volumes on which the server can create files. */
  public List<Volume> writablePvcVolumes() {
    return pvcVolumes().stream().filter(Volume::isWritable).toList();
  }

  /** Returns the volume that the server gets as a raw block device at this path. */
  public Optional<Volume> deviceAt(String path) {
    return volumes.stream().filter(one -> one.isBlock() && one.mount().equals(path)).findFirst();
  }

  /** Returns the volume that contains a file: the one with the longest matching mount path. */
  public Optional<Volume> volumeContaining(String file) {
    return volumes.stream()
        .filter(volume -> volume.containsPath(file))
        .max(Comparator.comparingInt(volume -> volume.mount().length()));
  }
}
