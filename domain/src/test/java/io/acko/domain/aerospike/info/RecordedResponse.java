package io.acko.domain.aerospike.info;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * A response recorded from a real server, with its command and expected meaning.
 *
 * @param whyText why the response is not parsed, if its meaning is plain text
 */
record RecordedResponse(String command, String raw, String meaning, String whyText) {

  static List<RecordedResponse> all() {
    String table = "measured-answers.tsv";
    try (InputStream in = RecordedResponse.class.getResourceAsStream(table)) {
      return new String(Objects.requireNonNull(in, table).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.split("\t", -1))
          .map(RecordedResponse::of)
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static RecordedResponse of(String[] cells) {
    return new RecordedResponse(
        cells[0].replace("\\r", "\r"), cells[1], cells[2], cells.length > 3 ? cells[3] : "");
  }
}
