package io.acko.adapters.ui.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** The types of file that commands write. A command overwrites only a file of the same type. */
public enum OutputFile {
  PAGE("<!doctype html"),
  ARCHIVE("pk");

  /** The first characters of such a file, in lowercase. A ZIP archive starts with "PK". */
  private final String signature;

  OutputFile(String signature) {
    this.signature = signature;
  }

  /** Throws {@link UsageException} if the file exists and has a different type. */
  public void requireOverwritable(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return;
    }
    try (InputStream there = Files.newInputStream(file)) {
      String first =
          new String(there.readNBytes(signature.length()), StandardCharsets.ISO_8859_1)
              .toLowerCase(Locale.ROOT);
      if (!first.isEmpty() && !first.equals(signature)) {
        throw new UsageException(
            file + " exists and is a different type of file; delete it or choose another name");
      }
    }
  }
}
