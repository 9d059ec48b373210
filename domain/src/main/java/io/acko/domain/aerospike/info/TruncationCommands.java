package io.acko.domain.aerospike.info;

import io.acko.domain.failure.Reading;
import io.acko.domain.status.Truncation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The info commands that read, undo and apply truncations (server 8.1.2). */
public final class TruncationCommands {
  /** The truncations of all namespaces in the node's system metadata. */
  public static final InfoCommand<List<Truncation>> STORED =
      new InfoCommand<>(InfoText.of("smd-show:module=truncate"), TruncationCommands::readStored);

  private static final long EPOCH_MILLIS = Instant.parse("2010-01-01T00:00:00Z").toEpochMilli();

  /** The server does not escape the name of a set. A time has 40 bits, or up to 13 digits. */
  private static final Pattern ENTRY = Pattern.compile("([^|=]+)(?:\\|(.+))?=([1-9]\\d{0,12})");

  private TruncationCommands() {}

  /** {@code lut} is in nanoseconds since 1970. Without it, the newer records would go too. */
  static InfoCommand<OkResponse> apply(Truncation truncation) {
    InfoText target =
        truncation.set().isEmpty()
            ? InfoText.of("truncate-namespace:namespace=%s", truncation.namespace())
            : InfoText.of("truncate:namespace=%s;set=%s", truncation.namespace(), truncation.set());
    return new InfoCommand<>(
        target.with("lut", (EPOCH_MILLIS + truncation.time()) + "000000"), InfoValueParser::ok);
  }

  static InfoCommand<OkResponse> undo(Truncation truncation) {
    return new InfoCommand<>(
        truncation.set().isEmpty()
            ? InfoText.of("truncate-namespace-undo:namespace=%s", truncation.namespace())
            : InfoText.of(
                "truncate-undo:namespace=%s;set=%s", truncation.namespace(), truncation.set()),
        InfoValueParser::ok);
  }

  private static Reading<List<Truncation>> readStored(String text) {
    List<Truncation> all = new ArrayList<>();
    for (String entry : text.equals("<empty>") ? List.<String>of() : List.of(text.split(";", -1))) {
      Matcher match = ENTRY.matcher(entry);
      if (!match.matches()) {
        return new Reading.Unknown<>("has a malformed entry");
      }
      String set = match.group(2) == null ? "" : match.group(2);
      all.add(new Truncation(match.group(1), set, Long.parseLong(match.group(3))));
    }
    return new Reading.Known<>(List.copyOf(all));
  }
}
