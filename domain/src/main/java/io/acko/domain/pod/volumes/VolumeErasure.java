package io.acko.domain.pod.volumes;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.VolumeInitMethod;
import java.util.function.Function;

/**
 * One volume in a {@link VolumeCommand.Prepare}. Its parts come from an annotation, so they can be
 * any text.
 *
 * @param method the text of a {@link VolumeInitMethod}
 * @param keepsUsed whether the volume is kept if a server may have started on it
 */
public record VolumeErasure(String name, String method, boolean keepsUsed) {
  /** The size of the header of an Aerospike device. */
  public static final long HEADER_BYTES = 8L * 1024 * 1024;

  private static final String UNLESS_USED = ",unlessUsed";

  /** What is at the path of a volume. */
  public enum Mount {
    MISSING,
    DIRECTORY,
    DEVICE
  }

  /** What the pod does with the volume. */
  public sealed interface Decision {}

  /** Erases nothing, and lets the init container fail. */
  public record Fail(String reason) implements Decision {}

  /** Erases nothing, because a server may have started on the volume without the operator. */
  public record Keep() implements Decision {}

  /** Erases the volume. The method fits the volume's mode. */
  public record Erase(VolumeInitMethod method) implements Decision {}

  /** Reads {@code NAME=METHOD}, with the optional suffix {@code ,unlessUsed}. */
  static VolumeErasure parse(String word) {
    String method = word.substring(word.indexOf('=') + 1);
    boolean keepsUsed = method.endsWith(UNLESS_USED);
    return new VolumeErasure(
        word.split("=", 2)[0],
        keepsUsed ? method.substring(0, method.length() - UNLESS_USED.length()) : method,
        keepsUsed);
  }

  /**
   * Decides about the volume. The functions get the name of the volume, and are called only with a
   * name that cannot lead out of the directory of the volumes.
   */
  public Decision decide(Function<String, Mount> mountOf, Function<String, VolumeUse> useOf) {
    if (!name.matches("[a-z0-9-]+")) {
      return new Fail("'" + name + "' is not the name of a volume");
    }
    Mount mount = mountOf.apply(name);
    if (mount == Mount.MISSING) {
      return fail("is not mounted");
    }
    return switch (keepsUsed ? useOf.apply(name) : VolumeUse.UNUSED) {
      case UNKNOWN -> fail("cannot be read and may hold records, so it is not erased");
      case USED -> new Keep();
      case UNUSED ->
          ApiEnum.parse(VolumeInitMethod.values(), method)
              .map(known -> erase(known, mount == Mount.DEVICE))
              .orElseGet(() -> new Fail("unknown method '" + method + "' for volume " + name));
    };
  }

  private Decision erase(VolumeInitMethod known, boolean isDevice) {
    if (known.supports(isDevice)) {
      return new Erase(known);
    }
    return isDevice
        ? fail("is not a directory, which " + method + " requires")
        : fail("is a directory, but " + method + " requires a block device");
  }

  private Fail fail(String problem) {
    return new Fail("volume " + name + " " + problem);
  }
}
