package io.acko.adapters.simulation.scenario.campaign;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Which sources these classes were made of: a seed is the same run only on the same ones. */
final class BuildCommit {

  private static final String UNKNOWN = "unknown, since it was built without its repository";

  private BuildCommit() {}

  /** As {@code git describe} has it, with {@code -dirty} after edits. */
  static String ofThisBuild() {
    Properties noted = new Properties();
    try (InputStream file = BuildCommit.class.getResourceAsStream("commit.properties")) {
      if (file != null) {
        noted.load(file);
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return noted.getProperty("git.commit.id.describe", UNKNOWN);
  }
}
