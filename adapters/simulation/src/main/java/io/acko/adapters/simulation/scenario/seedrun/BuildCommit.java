package io.acko.adapters.simulation.scenario.seedrun;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The Git commit of this build. A seed reproduces a run only on the same commit. */
final class BuildCommit {

  private static final String UNKNOWN = "unknown (built outside a Git repository)";

  private BuildCommit() {}

  /** Returns the output of {@code git describe --dirty} at build time. */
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
