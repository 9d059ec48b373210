package io.acko.domain.spec;

import java.util.Arrays;

/** How a volume is emptied; the names are the peer's. */
public enum VolumeInitMethod {
  NONE("none", true, true),
  /** Removes every file, hidden ones too, which the peer leaves (F064). */
  DELETE_FILES("deleteFiles", true, false),
  /** Zeroes the whole device; the peer zeroes its first 1 MiB (F064). */
  DD("dd", false, true),
  BLKDISCARD("blkdiscard", false, true),
  /**
   * Zeroes what a server keeps before its records, so that it takes the device for an empty one.
   */
  HEADER_CLEANUP("headerCleanup", false, true),
  BLKDISCARD_WITH_HEADER_CLEANUP("blkdiscardWithHeaderCleanup", false, true);

  private final String text;
  private final boolean forDirectories;
  private final boolean forDevices;

  VolumeInitMethod(String text, boolean forDirectories, boolean forDevices) {
    this.text = text;
    this.forDirectories = forDirectories;
    this.forDevices = forDevices;
  }

  /** As it is written in a spec. */
  public String text() {
    return text;
  }

  /**
   * The one of that name; none where there is no such, or where it cannot be done to the volume.
   */
  static VolumeInitMethod read(String text, boolean block) {
    return Arrays.stream(values())
        .filter(method -> method.text.equals(text))
        .filter(method -> method.supports(block))
        .findFirst()
        .orElse(NONE);
  }

  /** Returns whether the method works on a block volume, or else on a filesystem volume. */
  public boolean supports(boolean block) {
    return block ? forDevices : forDirectories;
  }
}
