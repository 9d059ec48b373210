package io.acko.domain;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Locates optional test files outside the repository. */
public final class ExternalTestFiles {
  private ExternalTestFiles() {}

  /** Searches the working directory and its parents. */
  public static Optional<Path> find(String name) {
    for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
      Path found = at.resolve("shared").resolve(name);
      if (Files.isReadable(found)) {
        return Optional.of(found);
      }
    }
    return Optional.empty();
  }
}
