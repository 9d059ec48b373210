package io.acko.adapters.pod;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** A change of a file, of which the ports report only whether it has succeeded. */
@FunctionalInterface
interface FileChange {
  void apply(Path path) throws IOException;

  static boolean succeeds(String path, FileChange change) {
    try {
      change.apply(Path.of(path));
      return true;
    } catch (IOException | InvalidPathException _) {
      return false;
    }
  }

  /** Waits until a file, a device or the entries of a directory are on the disk. */
  static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  /**
   * Like {@link #sync}, but spares the file system a commit for a mere change of the file's times.
   */
  static void syncContent(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(false);
    }
  }
}
