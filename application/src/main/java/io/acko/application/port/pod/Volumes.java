package io.acko.application.port.pod;

import io.acko.domain.pod.volumes.VolumeEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What the erasure of a whole volume needs besides {@link DataStorage}. No method throws. Calls for
 * different volumes can run side by side.
 */
public interface Volumes {
  /** Returns whether the path leads to a directory. */
  boolean isDirectory(String path);

  /** Returns the entries, also the hidden ones, sorted by path; or empty after an error. */
  Optional<List<VolumeEntry>> list(String directory);

  /**
   * Removes a file, a symbolic link or an empty directory. Succeeds if the path is missing. Only
   * {@link TextFiles#sync} makes the removal durable.
   */
  boolean remove(String path);

  /**
   * Tells a block device that none of its blocks is needed. Fails if the device does not support
   * that. Whether the blocks then read as zeros depends on the device.
   */
  boolean discard(String device);

  /** Runs all jobs, at most {@code threads} at a time, and returns whether all have succeeded. */
  boolean runAll(List<BooleanSupplier> jobs, int threads);
}
