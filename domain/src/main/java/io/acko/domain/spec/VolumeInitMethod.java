package io.acko.domain.spec;

import io.acko.domain.json.ApiEnum;

/** How a volume is initialized or wiped. The names are the Go operator's. */
public enum VolumeInitMethod implements ApiEnum {
  NONE("none", /* forDirectories= */ true, /* forDevices= */ true),
  /**
   * Deletes all files, including the hidden ones that the Go operator leaves (F064 in
   * faults-of-other-operators.md).
   */
  DELETE_FILES("deleteFiles", /* forDirectories= */ true, /* forDevices= */ false),
  /**
   * Zeroes the whole device; the Go operator zeroes only the first 1 MiB (F064 in
   * faults-of-other-operators.md).
   */
  DD("dd", /* forDirectories= */ false, /* forDevices= */ true),
  BLKDISCARD("blkdiscard", /* forDirectories= */ false, /* forDevices= */ true),
  /** Zeroes the Aerospike device header, so that the server treats the device as empty. */
  HEADER_CLEANUP("headerCleanup", /* forDirectories= */ false, /* forDevices= */ true),
  BLKDISCARD_WITH_HEADER_CLEANUP(
      "blkdiscardWithHeaderCleanup", /* forDirectories= */ false, /* forDevices= */ true);

  private final String text;
  private final boolean forDirectories;
  private final boolean forDevices;

  VolumeInitMethod(String text, boolean forDirectories, boolean forDevices) {
    this.text = text;
    this.forDirectories = forDirectories;
    this.forDevices = forDevices;
  }

  /** Returns the value in the API. */
  @Override
  public String text() {
    return text;
  }

  /** Parses a method; {@link #NONE} if it is unknown or unsupported for the volume mode. */
  static VolumeInitMethod read(String text, boolean block) {
    return ApiEnum.parse(values(), text).filter(method -> method.supports(block)).orElse(NONE);
  }

  /**
   * Returns whether the method works with the given volume mode: block if {@code block} is true,
   * and filesystem otherwise.
   */
  public boolean supports(boolean block) {
    return block ? forDevices : forDirectories;
  }
}
