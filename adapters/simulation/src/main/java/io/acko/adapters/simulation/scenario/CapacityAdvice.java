package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.oracle.Sizing;
import io.acko.adapters.simulation.oracle.Sizing.Setting;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** One of the remedies that the operator suggests in a message about insufficient capacity. */
record CapacityAdvice(String text) {
  /**
   * Matches an edit such as "raise filesize to 512M". The groups are the setting, the number, and
   * an optional M for MiB.
   */
  private static final Pattern EDIT = Pattern.compile("(?:set|raise|and) ([a-z.-]+) to (\\d+)(M?)");

  private static final Pattern REMOVAL =
      Pattern.compile("if no record has a TTL, remove ([a-z-]+)");

  private static final Pattern COMMAND = Pattern.compile("asinfo -v '([^']+)'");
  private static final Pattern SEPARATOR = Pattern.compile(", or |; ");

  /**
   * Returns the remedies that are a spec edit or a command. Ignores advice to wait for days, to
   * refill, to give up the change or to accept a data loss.
   */
  static List<CapacityAdvice> in(String message) {
    return SEPARATOR
        .splitAsStream(message)
        .filter(text -> EDIT.matcher(text).find() || COMMAND.matcher(text).find())
        .filter(text -> !text.contains("onPlannedRestart"))
        .map(CapacityAdvice::new)
        .toList();
  }

  /** Returns the remedies that only a user whose records have no TTL can follow. */
  static List<CapacityAdvice> withoutTtlsIn(String message) {
    return REMOVAL.matcher(message).results().map(one -> new CapacityAdvice(one.group())).toList();
  }

  boolean needsRevertFirst() {
    return text.startsWith("revert the edit,");
  }

  Optional<String> infoCommand() {
    return COMMAND.matcher(text).results().findFirst().map(match -> match.group(1));
  }

  Sizing applyTo(Sizing sizing) {
    Sizing edited = sizing;
    for (MatchResult edit : EDIT.matcher(text).results().toList()) {
      long unit = edit.group(3).isEmpty() ? 1 : 1L << 20;
      edited = edited.with(setting(edit.group(1)), Long.parseLong(edit.group(2)) * unit);
    }
    for (MatchResult removal : REMOVAL.matcher(text).results().toList()) {
      edited = edited.with(setting(removal.group(1)), 0);
    }
    return edited;
  }

  private Setting setting(String name) {
    return switch (name) {
      case "spec.size" -> Setting.PODS;
      case "filesize", "data-size" -> Setting.STORAGE_BYTES;
      case "indexes-memory-budget" -> Setting.INDEX_BUDGET_BYTES;
      case "stop-writes-used-pct" -> Setting.STOP_WRITES_PERCENT;
      case "stop-writes-avail-pct" -> Setting.AVAILABLE_PERCENT;
      case "evict-used-pct" -> Setting.EVICT_PERCENT;
      case "evict-indexes-memory-pct" -> Setting.EVICT_INDEXES_PERCENT;
      default ->
          throw new IllegalArgumentException(
              "advice for a limit that the run cannot reach: " + text);
    };
  }
}
