package io.acko.adapters.ui.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** The file that a command writes: over an earlier one of its kind, and over nothing else. */
public enum OutputFile {
  PAGE("<!doctype html"),
  ARCHIVE("pk");

  private final String beginning;

  OutputFile(String beginning) {
    this.beginning = beginning;
  }

  /** Refuses to write over what is there, unless it begins as this kind does. */
  public void requireRoom(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return;
    }
    try (InputStream there = Files.newInputStream(file)) {
      String first =
          new String(there.readNBytes(beginning.length()), StandardCharsets.ISO_8859_1)
              .toLowerCase(Locale.ROOT);
      if (!first.isEmpty() && !first.equals(beginning)) {
        throw new UsageException(
            file + " holds something else and is not written over; delete it or name another file");
      }
    }
  }
}
