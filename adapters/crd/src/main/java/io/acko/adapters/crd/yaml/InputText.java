package io.acko.adapters.crd.yaml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Turns the bytes of a user's file into text, as kubectl does. */
public final class InputText {
  /** The maximum size of a file, in MiB. The API server stores no object above 1.5 MiB. */
  private static final int MAX_MIB = 16;

  private InputText() {}

  /**
   * Reads a stream. A byte order mark selects the encoding, and stays in the text. Bytes that are
   * invalid in the encoding become U+FFFD, so a comment in Latin-1 does no harm.
   *
   * @param file the file name for error messages
   * @throws InvalidYamlException if the stream is too long; the rest of it is not read
   */
  public static String read(String file, InputStream input)
      throws IOException, InvalidYamlException {
    byte[] bytes = input.readNBytes(MAX_MIB << 20);
    if (bytes.length == MAX_MIB << 20 && input.read() >= 0) {
      throw new InvalidYamlException(
          "%s is larger than the limit of %s MiB; check that it is the right file, or split it"
              .formatted(file, MAX_MIB));
    }
    // The library's reader would reject invalid bytes, so it only chooses the encoding.
    try (YamlUnicodeReader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
      var _ = reader.read(new char[0]);
      return new String(bytes, reader.getEncoding());
    }
  }
}
