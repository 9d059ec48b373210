package io.acko.domain.pod.volumes;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Whether a server was allowed to start on a volume before. */
public enum VolumeUse {
  USED,
  UNUSED,
  /** The volume cannot be read, so it may hold records. */
  UNKNOWN;

  /** How many bytes at the start of a device show its use. */
  public static final int DEVICE_BYTES = Long.BYTES;

  private static final List<String> USED_DEVICES =
      List.of(
          // The magic number of a server's header, in little-endian order.
          "2203737572744943",
          // "acko-era", the beginning of the note of an interrupted erasure.
          "61636b6f2d657261");

  /**
   * Judges a directory by its marker.
   *
   * @param marker the text of the marker, or empty if it was not read
   * @param isMissing whether a listing of the directory has shown that it has no marker
   */
  public static VolumeUse ofDirectory(PodVolumes pod, Optional<String> marker, boolean isMissing) {
    return marker
        .map(text -> text.stripTrailing().equals(pod.markerText().stripTrailing()) ? USED : UNUSED)
        .orElse(isMissing ? UNUSED : UNKNOWN);
  }

  /** Judges a device by its first {@link #DEVICE_BYTES}, which are empty after an error. */
  public static VolumeUse ofDevice(Optional<byte[]> start) {
    return start
        .map(bytes -> USED_DEVICES.contains(HexFormat.of().formatHex(bytes)) ? USED : UNUSED)
        .orElse(UNKNOWN);
  }
}
