package io.acko.application.pod.volumes;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.Volumes;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.volumes.PodVolumes;
import io.acko.domain.pod.volumes.VolumeEntry;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Empties a volume that is a directory, unless a server uses a data file on it. */
record DeleteFiles(PodPorts ports, Volumes volumes, VolumesLog log) {
  private static final String REFUSAL_FILE = PersistedKey.VOLUME_IN_USE.key();

  /**
   * Returns whether this pod has found a file in use, and logs that again. The refusal lasts as
   * long as the pod. Otherwise one of the kubelet's retries would delete the records of that server
   * while it restarts.
   */
  boolean hasRefusedBefore() {
    boolean hasRefused = ports.files().exists(REFUSAL_FILE);
    if (hasRefused) {
      log.fileInUse(ports.files().read(REFUSAL_FILE).orElse("").strip());
    }
    return hasRefused;
  }

  /** Tests all locks before it deletes anything, and returns whether it has deleted everything. */
  boolean empty(String name) {
    String root = PodVolumes.path(name);
    String marker = PodVolumes.markerPath(name);
    return allBelow(root, root, this::isFree)
        && remove(marker)
        && allBelow(root, root, this::delete)
        // This makes all removals from the root durable, and the other directories are gone.
        && ports.files().sync(marker);
  }

  /** Visits a directory after its entries, and stops at the first failure. */
  private boolean allBelow(String root, String directory, Predicate<VolumeEntry> visit) {
    for (VolumeEntry entry : volumes.list(directory).orElse(List.of())) {
      if (!entry.isPartOfFileSystem(root)
          && !((!entry.isDirectory() || allBelow(root, entry.path(), visit))
              && visit.test(entry))) {
        return false;
      }
    }
    return true;
  }

  private boolean isFree(VolumeEntry entry) {
    return entry.isDirectory() || !entry.isLockFile() || underLock(entry, () -> true);
  }

  /** A file is deleted under its lock, so a server that has started since the test keeps it. */
  private boolean delete(VolumeEntry entry) {
    if (entry.isDirectory()) {
      return remove(entry.path());
    }
    return underLock(
        entry,
        () -> {
          if (!entry.isLockFile() && !remove(entry.path())) {
            return false;
          }
          // A lock file that remains holds no records.
          volumes.remove(entry.lockFile());
          return true;
        });
  }

  private boolean underLock(VolumeEntry entry, BooleanSupplier action) {
    String file = entry.dataFile();
    try {
      return switch (ports.storage().lock(file)) {
        case LockResult.Held _ -> action.getAsBoolean();
        // The order to erase a volume is explicit, and must work on file systems without locks.
        case LockResult.Unavailable(String reason) -> {
          ports.log().say("continuing without a lock on " + file + ": " + reason);
          yield action.getAsBoolean();
        }
        case LockResult.InUse _ -> {
          ports.files().write(REFUSAL_FILE, file + "\n");
          log.fileInUse(file);
          yield false;
        }
      };
    } finally {
      ports.storage().releaseLocks();
    }
  }

  private boolean remove(String path) {
    return volumes.remove(path) || log.fail("cannot remove " + path);
  }
}
