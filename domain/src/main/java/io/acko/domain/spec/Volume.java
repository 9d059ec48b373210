package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Quantity;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A volume and its mounts.
 *
 * @param aerospike the mount in the server container, if any
 * @param sidecars the mounts in sidecars
 * @param initContainers the mounts in init containers
 * @param cascadeDelete whether its PVCs are deleted when their pods are permanently removed
 * @param init how a new PVC is initialized
 * @param wipe how the PVC of a removed pod is wiped before it is reused
 */
public record Volume(
    String name,
    VolumeSource source,
    Optional<VolumeMount> aerospike,
    List<VolumeMount> sidecars,
    List<VolumeMount> initContainers,
    boolean cascadeDelete,
    VolumeInitMethod init,
    VolumeInitMethod wipe) {

  public Volume {
    sidecars = List.copyOf(sidecars);
    initContainers = List.copyOf(initContainers);
  }

  /**
   * Parses a volume. Its own settings, even {@code false}, override the storage's volume policy,
   * which applies only to PVCs.
   */
  static Volume read(JsonObject volume, JsonObject storage) {
    VolumeSource source = VolumeSource.read(volume.map("source"));
    return new Volume(
        volume.text("name").orElse(""),
        source,
        volume.optionalMap("aerospike").map(VolumeMount::read),
        volume.objects("sidecars").map(VolumeMount::read).toList(),
        volume.objects("initContainers").map(VolumeMount::read).toList(),
        (volume.text("cascadeDelete").isPresent() ? volume : policy(source, storage))
            .isTrue("cascadeDelete"),
        method(volume, "initMethod", source, storage),
        method(volume, "wipeMethod", source, storage));
  }

  /**
   * Returns the init or wipe method of a volume. Only PVCs are initialized or wiped, because the
   * operator cannot know whether any other volume is new or used.
   */
  private static VolumeInitMethod method(
      JsonObject volume, String field, VolumeSource source, JsonObject storage) {
    return switch (source) {
      case VolumeSource.PvcTemplate claim ->
          volume
              .nonEmptyText(field)
              .or(() -> policy(source, storage).text(field))
              .map(text -> VolumeInitMethod.read(text, claim.isBlock()))
              .orElse(VolumeInitMethod.NONE);
      case VolumeSource.PassedThrough _, VolumeSource.Missing _ -> VolumeInitMethod.NONE;
    };
  }

  private static JsonObject policy(VolumeSource source, JsonObject storage) {
    return switch (source) {
      case VolumeSource.PvcTemplate claim ->
          storage.map(claim.isBlock() ? "blockVolumePolicy" : "filesystemVolumePolicy");
      case VolumeSource.PassedThrough _, VolumeSource.Missing _ -> JsonObject.EMPTY;
    };
  }

  /** Returns whether the volume has an init or wipe method. */
  public boolean hasInitOrWipeMethod() {
    return init != VolumeInitMethod.NONE || wipe != VolumeInitMethod.NONE;
  }

  /** Returns whether the volume is a raw block device. */
  public boolean isBlock() {
    return source instanceof VolumeSource.PvcTemplate claim && claim.isBlock();
  }

  /**
   * Returns the size in bytes, if the spec gives one. The volumes of the present pods may be
   * larger, but the operator ensures only this size for the PVC of a later pod.
   */
  public Optional<BigDecimal> specifiedSize() {
    return switch (source) {
      case VolumeSource.PvcTemplate claim -> Quantity.parse(claim.size());
      case VolumeSource.PassedThrough(String field, JsonValue body) ->
          field.equals("emptyDir")
              ? body.asMap().text("sizeLimit").flatMap(Quantity::parse)
              : Optional.empty();
      case VolumeSource.Missing _ -> Optional.empty();
    };
  }

  /** Returns the {@link #specifiedSize}; 0 if it is missing or invalid. */
  public long bytes() {
    return specifiedSize().map(size -> Math.max(0, (long) size.doubleValue())).orElse(0L);
  }

  /** Returns whether the volume is a path on the Kubernetes node. */
  public boolean isHostPath() {
    return source instanceof VolumeSource.PassedThrough(String type, var _)
        && type.equals("hostPath");
  }

  /** Returns whether the server can create files on the volume. */
  public boolean isWritable() {
    return aerospike.filter(mount -> !mount.options().isTrue("readOnly")).isPresent()
        && switch (source) {
          case VolumeSource.PvcTemplate claim -> !claim.isBlock();
          case VolumeSource.PassedThrough(String type, var _) ->
              isHostPath() || type.equals("emptyDir");
          case VolumeSource.Missing _ -> false;
        };
  }

  /** Returns whether any container mounts the volume without {@code readOnly}. */
  public boolean hasWritableMount() {
    return Stream.of(aerospike.stream().toList(), sidecars, initContainers)
        .flatMap(List::stream)
        .anyMatch(mount -> !mount.options().isTrue("readOnly"));
  }

  /** Returns the mount path in the server container, or the empty string. */
  public String mount() {
    return aerospike
        .map(VolumeMount::path)
        .map(
            path ->
                path.length() > 1 && path.endsWith("/")
                    ? path.substring(0, path.length() - 1)
                    : path)
        .orElse("");
  }

  /** Returns whether a file is under this volume's mount path. */
  public boolean containsPath(String file) {
    return containsPath(mount(), file);
  }

  /** Returns whether a path is the directory itself or inside it. A ".." can lead out of it. */
  public static boolean containsPath(String directory, String path) {
    String file = path.contains("/..") ? resolved(path) : path;
    return !directory.isEmpty()
        && (file.equals(directory)
            || file.startsWith(directory.equals("/") ? "/" : directory + "/"));
  }

  private static String resolved(String path) {
    Deque<String> names = new ArrayDeque<>();
    for (String name : path.split("/")) {
      switch (name) {
        case "", "." -> {}
        case ".." -> names.pollLast();
        default -> names.addLast(name);
      }
    }
    return (path.startsWith("/") ? "/" : "") + String.join("/", names);
  }
}
