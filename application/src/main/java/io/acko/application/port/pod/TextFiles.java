package io.acko.application.port.pod;

import java.util.Optional;

/**
 * The small text files of a pod: the entries of its ConfigMap, its notes, and the markers on its
 * volumes. Paths are absolute. No method throws; a change returns whether it has succeeded.
 */
public interface TextFiles {
  /** Returns the text, or empty if the file is missing or cannot be read. */
  Optional<String> read(String path);

  boolean exists(String path);

  /** Creates or overwrites a file in place. On a full disk, that can leave the file empty. */
  boolean write(String path, String text);

  /** Gives a file a new text in one step. After a failure, the file is unchanged. */
  boolean replace(String path, String text);

  /** Like {@link #replace}, but a power failure can leave the file empty. */
  default boolean replaceWithoutSync(String path, String text) {
    return replace(path, text);
  }

  /** Removes a file. Succeeds if the file is missing. */
  boolean delete(String path);

  /** Lets the last change of a file, also its creation or removal, survive a power failure. */
  boolean sync(String path);
}
