package io.acko.adapters.pod;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.LockResult;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The locks of data files that this process has. They are those of flock(2), which a server's
 * container takes too. {@code FileChannel.tryLock} uses fcntl(2), and would succeed under a running
 * server.
 *
 * <p>The lock is on an empty file beside the data file. The server deletes the data file for {@code
 * cold-start-empty}, and on SMB a lock on the data file would block the server's own writes.
 */
final class DataFileLocks {
  private static final String SUFFIX = PersistedKey.DATA_FILE_LOCK.key();

  /** The call hangs if the lock service of an NFS server does not respond. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final int ATTEMPTS = 2;

  /** The result, and the open file if it is locked. */
  private record Attempt(LockResult result, Optional<NativeFile> file) {
    static Attempt unavailable(String reason) {
      return new Attempt(new LockResult.Unavailable(reason), Optional.empty());
    }
  }

  private final Map<Path, NativeFile> held = new HashMap<>();

  synchronized LockResult lock(String dataFile) {
    Path path;
    try {
      path = Path.of(dataFile + SUFFIX);
    } catch (InvalidPathException _) {
      return new LockResult.Unavailable("cannot open " + dataFile + SUFFIX);
    }
    // A second descriptor would conflict with the first, even in the same process.
    if (held.containsKey(path) && held.get(path).isAt(path)) {
      return new LockResult.Held();
    }
    Optional.ofNullable(held.remove(path)).ifPresent(NativeFile::close);
    NativeFile.load();
    Attempt attempt =
        TimedCall.run(
            () -> take(path),
            TIMEOUT,
            Attempt.unavailable("flock did not respond"),
            late -> late.file().ifPresent(NativeFile::close));
    attempt.file().ifPresent(file -> held.put(path, file));
    return attempt.result();
  }

  synchronized void releaseAll() {
    held.values().forEach(NativeFile::close);
    held.clear();
  }

  private static Attempt take(Path path) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      NativeFile file;
      try {
        create(path);
        // NFS locks only a file that is open for writing.
        file = NativeFile.open(path);
      } catch (IOException _) {
        return Attempt.unavailable("cannot open " + path);
      }
      try {
        if (!file.tryLock()) {
          file.close();
          return new Attempt(new LockResult.InUse(), Optional.empty());
        }
      } catch (IOException failure) {
        file.close();
        return Attempt.unavailable(String.valueOf(failure.getMessage()));
      }
      // An init container may have deleted the lock file since it was opened.
      if (file.isAt(path)) {
        return new Attempt(new LockResult.Held(), Optional.of(file));
      }
      file.close();
    }
    return Attempt.unavailable(path + " was replaced again and again");
  }

  /** The next pod can have another user ID, so everybody may write the file, whatever the umask. */
  private static void create(Path path) throws IOException {
    try {
      Files.createFile(path);
    } catch (FileAlreadyExistsException _) {
      return;
    }
    try {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw-rw-"));
    } catch (IOException _) {
      // On SMB, the options of the mount decide the mode. The lock works all the same.
    }
  }
}
