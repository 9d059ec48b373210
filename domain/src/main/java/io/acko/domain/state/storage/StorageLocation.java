package io.acko.domain.state.storage;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeMount;
import io.acko.domain.spec.VolumeSource;
import java.util.Comparator;
import java.util.Optional;

/**
 * Where a file, device or directory of the server is stored. The location does not depend on where
 * the volume is mounted.
 *
 * @param volume the name of the volume; empty for the container's own file system
 * @param path the path inside the volume, or on the Kubernetes node for a hostPath volume
 */
public record StorageLocation(Medium medium, String volume, String path) {

  /** How long the contents last. */
  public enum Medium {
    /** Every pod with the same name finds the contents. */
    PVC,
    /** A new pod finds the contents only if it is scheduled on the same Kubernetes node. */
    HOST_PATH,
    /** The contents are deleted with the pod. */
    EMPTY_DIR,
    /** The contents are deleted with the container, or cannot be written at all. */
    CONTAINER
  }

  public StorageLocation {
    path = ("/" + path + "/").replaceAll("/(\\.?/)+", "/").replaceFirst("/$", "");
  }

  /** Resolves a path in the server container. */
  public static StorageLocation of(String path, Storage storage) {
    return storage
        .volumeContaining(path)
        .map(volume -> on(volume, path.substring(volume.mount().length())))
        .orElseGet(() -> new StorageLocation(Medium.CONTAINER, "", path));
  }

  /** Resolves a path that is relative to the server's mount of a volume. */
  static StorageLocation on(Volume volume, String relative) {
    JsonObject options = volume.aerospike().map(VolumeMount::options).orElse(JsonObject.EMPTY);
    String path =
        options.text("subPathExpr").or(() -> options.text("subPath")).orElse("") + "/" + relative;
    return switch (volume.source()) {
      case VolumeSource.PvcTemplate _ -> new StorageLocation(Medium.PVC, volume.name(), path);
      case VolumeSource.PassedThrough(var _, var body) when volume.isHostPath() ->
          new StorageLocation(
              Medium.HOST_PATH, "", body.asMap().text("path").orElse("") + "/" + path);
      case VolumeSource.PassedThrough(String type, var _) when type.equals("emptyDir") ->
          new StorageLocation(Medium.EMPTY_DIR, volume.name(), path);
      case VolumeSource.PassedThrough _, VolumeSource.Missing _ ->
          new StorageLocation(Medium.CONTAINER, volume.name(), path);
    };
  }

  /** Returns the directory that contains this location. */
  public StorageLocation parent() {
    return new StorageLocation(medium, volume, path.replaceFirst("/[^/]*$", ""));
  }

  /** Returns whether a path in a pod's server container leads to this location. */
  boolean isUsedBy(ObservedPod pod, String containerPath) {
    return mountedIn(pod, containerPath).equals(Optional.of(this));
  }

  /** Returns whether a mount of the pod's server container leads the path to another location. */
  boolean isReplacedIn(ObservedPod pod, String containerPath) {
    return mountedIn(pod, containerPath).filter(other -> !other.equals(this)).isPresent();
  }

  private Optional<StorageLocation> mountedIn(ObservedPod pod, String containerPath) {
    return pod.revision().serverMounts().stream()
        .filter(mount -> Volume.containsPath(mount.path().replaceAll("/+$", ""), containerPath))
        .max(Comparator.comparingInt(mount -> mount.path().length()))
        .map(
            mount ->
                new StorageLocation(
                    medium,
                    mount.volume(),
                    mount.subPath()
                        + "/"
                        + (containerPath + "/").substring(mount.path().length())));
  }

  public boolean isOnPvc() {
    return medium == Medium.PVC;
  }

  /** Returns whether a new pod may find what an earlier pod wrote. */
  public boolean outlivesPod() {
    return medium == Medium.PVC || medium == Medium.HOST_PATH;
  }

  /** Describes the location for a message. */
  public String text() {
    return switch (medium) {
      case PVC, EMPTY_DIR -> (path.isEmpty() ? "" : path + " on ") + "volume " + volume;
      case HOST_PATH -> path + " on the Kubernetes node";
      case CONTAINER -> path + " in the container";
    };
  }
}
