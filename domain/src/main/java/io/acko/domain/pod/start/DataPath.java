package io.acko.domain.pod.start;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.StorageKind;
import java.util.Optional;

/**
 * What a pod finds at the path of a data file or raw device that holds the records of a member.
 *
 * @param size in bytes; empty if it cannot be read
 * @param firstByte empty if there is none, or if it cannot be read
 * @param wasEmptied whether {@link PersistedKey#EMPTIED_DATA_FILE} is beside it
 */
public record DataPath(
    String path,
    StorageKind kind,
    Optional<Long> size,
    Optional<Byte> firstByte,
    boolean wasEmptied,
    FillMarker marker) {

  /** The state of {@link PersistedKey#UNFILLED_DATA_FILE} beside a data file. */
  public enum FillMarker {
    ABSENT,
    /** The file is partly filled, and no server has used it since an orderly shutdown. */
    EMPTY,
    /** The marker has content from the start of a server until its orderly shutdown. */
    STARTED
  }

  /** Returns the path of the {@link FillMarker} of a data file. */
  public static String markerOf(String path) {
    return path + PersistedKey.UNFILLED_DATA_FILE.key();
  }

  /** Returns whether the records are gone, although the pod has not discarded them. */
  boolean isMissing() {
    // The server's header does not begin with a zero byte, but a blank device does.
    return !wasEmptied && (isEmptyOrAbsent() || firstByte.equals(Optional.of((byte) 0)));
  }

  private boolean isEmptyOrAbsent() {
    return kind == StorageKind.ABSENT
        || (kind != StorageKind.DEVICE && size.equals(Optional.of(0L)));
  }

  /** A raw device has no place for a marker. */
  public boolean canHaveMarker() {
    return kind != StorageKind.DEVICE;
  }
}
