package io.acko.application.port.pod;

import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.StorageKind;
import java.util.Optional;

/**
 * The data files and raw devices of a pod. Offsets and lengths are in bytes. No method throws. A
 * change returns whether it has succeeded, and then survives a power failure.
 */
public interface DataStorage {
  StorageKind kind(String path);

  /** Returns the size, or empty if it cannot be read. */
  Optional<Long> size(String path);

  boolean isWritable(String path);

  /** Returns the bytes, which are fewer at the end of a file, or empty after an error. */
  Optional<byte[]> read(String path, long offset, int length);

  /** Overwrites a part of an existing file or device. */
  boolean write(String path, long offset, byte[] bytes);

  /** Overwrites a part of an existing file or device with zeros. */
  boolean zero(String path, long offset, long length);

  /** Gives a file the size 0. */
  boolean truncate(String path);

  /** Waits until what other processes have left in the page cache is on the disk. */
  boolean flush(String path);

  /**
   * Takes the lock of a data file, which a running server holds (flock(2) on an empty file beside
   * it). The lock lasts until {@link #releaseLocks} or the end of the process.
   */
  LockResult lock(String path);

  void releaseLocks();
}
