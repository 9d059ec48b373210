package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * One volume and where it is attached.
 *
 * @param aerospike how the server container mounts it, if it does
 * @param sidecars attachments to sidecars
 * @param initContainers attachments to init containers
 * @param cascadeDelete whether its claims go when their pods have left for good
 * @param init what is done to a new claim before the first server has it
 * @param wipe what is done to a claim that an earlier pod left before another may have it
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
   * A volume of a storage, which may decide for all of a mode: its own word comes first, {@code
   * false} too, and only claims have a mode.
   */
  static Volume read(JsonObject volume, JsonObject storage) {
    VolumeSource source = VolumeSource.read(volume.map("source"));
    return new Volume(
        volume.text("name").orElse(""),
        source,
        volume.optionalMap("aerospike").map(VolumeMount::read),
        volume.list("sidecars").maps().stream().map(VolumeMount::read).toList(),
        volume.list("initContainers").maps().stream().map(VolumeMount::read).toList(),
        (volume.text("cascadeDelete").isPresent() ? volume : policy(source, storage))
            .isTrue("cascadeDelete"),
        method(volume, "initMethod", source, storage),
        method(volume, "wipeMethod", source, storage));
  }

  /** Only of claims is it known whether they are new, so nothing else is ever emptied. */
  private static VolumeInitMethod method(
      JsonObject volume, String field, VolumeSource source, JsonObject storage) {
    return switch (source) {
      case VolumeSource.Claim claim ->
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
      case VolumeSource.Claim claim ->
          storage.map(claim.isBlock() ? "blockVolumePolicy" : "filesystemVolumePolicy");
      case VolumeSource.PassedThrough _, VolumeSource.Missing _ -> JsonObject.EMPTY;
    };
  }

  /** Whether its claims are ever emptied. */
  public boolean isEverCleared() {
    return init != VolumeInitMethod.NONE || wipe != VolumeInitMethod.NONE;
  }

  /** Whether containers see a raw device instead of a directory. */
  public boolean isBlock() {
    return source instanceof VolumeSource.Claim claim && claim.isBlock();
  }

  /** Where the server sees it; empty if it does not. */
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

  /** Whether a file of the server is on it, if no other volume is mounted between. */
  public boolean isAbove(String file) {
    return isAbove(mount(), file);
  }

  /** Whether a file is a directory or in it. */
  public static boolean isAbove(String directory, String file) {
    return !directory.isEmpty()
        && (file.equals(directory)
            || file.startsWith(directory.equals("/") ? "/" : directory + "/"));
  }
}
