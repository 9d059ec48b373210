package io.acko.domain;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files in which tests with random inputs report what they find. The nightly workflow turns
 * them into an issue. The paths are below the directory of the module whose tests are running.
 */
public final class FindingsFile {
  /** The findings that block a release. */
  public static final Path BLOCKING = Path.of("target", "blocking.txt");

  /** The findings that are only counted. */
  public static final Path NON_BLOCKING = Path.of("target", "non-blocking.txt");

  private FindingsFile() {}

  /** Appends a report, and creates the file if needed. */
  public static synchronized void add(Path file, String report) {
    try {
      Files.writeString(file, report, CREATE, APPEND);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
