package io.acko.domain;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file in which a test with random inputs reports a loss of data. If the nightly workflow finds
 * this file, it opens an issue that blocks a release.
 */
public final class DataLossFile {
  /** The path below the directory of the module whose tests are running. */
  public static final Path OF_THE_BUILD = Path.of("target", "data-loss.txt");

  private DataLossFile() {}

  /** Appends a report, and creates the file if needed. */
  public static synchronized void add(Path file, String report) {
    try {
      Files.writeString(file, report, CREATE, APPEND);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
