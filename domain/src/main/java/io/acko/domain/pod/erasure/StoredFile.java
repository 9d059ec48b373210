package io.acko.domain.pod.erasure;

import io.acko.domain.pod.StorageKind;
import java.util.Optional;

/**
 * What a pod can read from one data file or raw device.
 *
 * @param header empty if it cannot be read
 * @param size in bytes; empty if it cannot be read
 */
public record StoredFile(
    String path, StorageKind kind, Optional<Long> size, Optional<StorageHeader> header) {

  /** Returns false only if a server would certainly find nothing here. */
  public boolean mayHaveData() {
    return switch (kind) {
      case ABSENT -> false;
      case FILE -> !size.equals(Optional.of(0L));
      case DEVICE -> header.filter(StorageHeader::isBlank).isEmpty();
      case OTHER, UNKNOWN -> true;
    };
  }

  public boolean isDevice() {
    return kind == StorageKind.DEVICE;
  }

  /** Returns the erasure that was begun on this device and has not been finished. */
  public Optional<DeviceErasure> unfinishedErasure() {
    return header.filter(_ -> isDevice()).flatMap(StorageHeader::unfinishedErasure);
  }
}
