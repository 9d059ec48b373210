package io.acko.domain.aerospike.info;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Reading;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The removal of all records of a set, or of an Aerospike namespace, that are older than a time.
 *
 * @param set the name of the set; empty for the whole namespace
 * @param time milliseconds since 2010-01-01 UTC, as the server stores it. A record that was last
 *     updated at this time or later is not affected
 */
@Provisional
public record Truncation(String namespace, String set, long time) {
  private static final long EPOCH_MILLIS = Instant.parse("2010-01-01T00:00:00Z").toEpochMilli();

  /** The server does not escape the name of a set. A time has 40 bits, or up to 13 digits. */
  private static final Pattern STORED = Pattern.compile("([^|=]+)(?:\\|(.+))?=([1-9]\\d{0,12})");

  /** Returns whether both concern the same records, whatever their times are. */
  public boolean hasSameTargetAs(Truncation other) {
    return namespace.equals(other.namespace) && set.equals(other.set);
  }

  /** Parses the response to {@code smd-show:module=truncate} (server 8.1.2). */
  static Reading<List<Truncation>> readStored(String text) {
    List<Truncation> all = new ArrayList<>();
    for (String entry : text.equals("<empty>") ? List.<String>of() : List.of(text.split(";", -1))) {
      Matcher match = STORED.matcher(entry);
      if (!match.matches()) {
        return new Reading.Unknown<>("has a malformed entry");
      }
      String set = match.group(2) == null ? "" : match.group(2);
      all.add(new Truncation(match.group(1), set, Long.parseLong(match.group(3))));
    }
    return new Reading.Known<>(List.copyOf(all));
  }

  /**
   * {@code lut} is in nanoseconds since 1970. Without it, the server would remove the newer records
   * too.
   */
  InfoText command() {
    InfoText target =
        set.isEmpty()
            ? InfoText.of("truncate-namespace:namespace=%s", namespace)
            : InfoText.of("truncate:namespace=%s;set=%s", namespace, set);
    return target.with("lut", (EPOCH_MILLIS + time) + "000000");
  }

  InfoText undoCommand() {
    return set.isEmpty()
        ? InfoText.of("truncate-namespace-undo:namespace=%s", namespace)
        : InfoText.of("truncate-undo:namespace=%s;set=%s", namespace, set);
  }
}
