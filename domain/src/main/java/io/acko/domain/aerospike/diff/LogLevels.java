package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.parameter.LogLevelValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The log levels of one log destination (a sink), in a form that allows comparing a configuration
 * file with a running server.
 *
 * <p>A file can set the level of all server modules (contexts) at once, with {@code any}. A running
 * server instead reports a level for each of about 65 contexts. Both are converted to the same
 * list.
 *
 * @param assignments {@code any=LEVEL} with the most frequent level, followed by an assignment for
 *     each context that has a different level
 */
public record LogLevels(List<String> assignments) {
  /** The level of a context that is not configured. */
  static final String DEFAULT_LEVEL = "critical";

  public LogLevels {
    assignments = List.copyOf(assignments);
  }

  /** Returns the levels, given the lowercase level of every context. */
  public static LogLevels of(SortedMap<String, String> byContext) {
    SortedMap<String, Integer> counts = new TreeMap<>(Map.of(DEFAULT_LEVEL, 0));
    byContext.values().forEach(level -> counts.merge(level, 1, Integer::sum));
    String common = Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    List<String> assignments = new ArrayList<>(List.of(LogLevelValueType.ANY + "=" + common));
    byContext.forEach(
        (context, level) -> {
          if (!level.equals(common)) {
            assignments.add(context + "=" + level);
          }
        });
    return new LogLevels(assignments);
  }

  /** Returns the text for the status and for messages, such as {@code any=info,hb=debug}. */
  public String text() {
    return String.join(",", assignments);
  }
}
