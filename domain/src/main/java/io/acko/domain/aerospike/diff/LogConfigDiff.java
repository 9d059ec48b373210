package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.aerospike.parameter.LogLevelValueType;
import io.acko.domain.aerospike.parameter.ParameterTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares logging sections. Log levels change dynamically with {@code log-set}, which identifies a
 * sink by its position in the file. Any other change requires a restart (server 8.1.2).
 */
final class LogConfigDiff {
  private static final String CONTEXT = "context";

  private LogConfigDiff() {}

  static List<ParameterChange> between(ConfFile before, ConfFile after, ParameterTable table) {
    List<ConfBlock> old = sinks(before);
    List<ConfBlock> now = sinks(after);
    List<List<ConfItem>> oldFrames = old.stream().map(LogConfigDiff::withoutLevels).toList();
    List<List<ConfItem>> newFrames = now.stream().map(LogConfigDiff::withoutLevels).toList();
    if (!names(old).equals(names(now)) || !oldFrames.equals(newFrames)) {
      return List.of(
          new ParameterChange(
              "logging",
              Optional.of(String.join(", ", names(old))),
              Optional.of(String.join(", ", names(now))),
              ChangeImpact.RESTART,
              "log sinks are opened at startup",
              List.of(),
              /* requiresAllNodes= */ false));
    }
    List<ParameterChange> changes = new ArrayList<>();
    for (int id = 0; id < old.size(); id++) {
      LogLevels from = levels(old.get(id), table);
      LogLevels to = levels(now.get(id), table);
      if (!from.equals(to)) {
        changes.add(change(id, names(now).get(id), from, to));
      }
    }
    return changes;
  }

  private static List<ConfBlock> sinks(ConfFile conf) {
    return conf.block("logging").stream()
        .flatMap(logging -> logging.items().stream())
        .filter(ConfBlock.class::isInstance)
        .map(ConfBlock.class::cast)
        .toList();
  }

  private static List<String> names(List<ConfBlock> sinks) {
    return sinks.stream()
        .map(sink -> (sink.name() + " " + String.join(" ", sink.label())).strip())
        .toList();
  }

  private static List<ConfItem> withoutLevels(ConfBlock sink) {
    return sink.items().stream().filter(item -> !item.name().equals(CONTEXT)).toList();
  }

  /** Returns the log levels of a sink. A line for {@code any} overrides all earlier lines. */
  private static LogLevels levels(ConfBlock sink, ParameterTable table) {
    SortedMap<String, String> levels = new TreeMap<>();
    if (table.parameter("logging/console", CONTEXT).orElseThrow().type()
        instanceof LogLevelValueType type) {
      type.contexts().forEach(context -> levels.put(context, LogLevels.DEFAULT_LEVEL));
    }
    levels.remove(LogLevelValueType.ANY);
    for (ConfItem item : sink.items()) {
      if (item instanceof ConfSetting(String name, List<String> words)
          && name.equals(CONTEXT)
          && words.size() == 2) {
        String context = words.getFirst().toLowerCase(Locale.ROOT);
        String level = words.getLast().toLowerCase(Locale.ROOT);
        if (context.equals(LogLevelValueType.ANY)) {
          levels.replaceAll((_, _) -> level);
        } else {
          levels.put(context, level);
        }
      }
    }
    return LogLevels.of(levels);
  }

  /**
   * Sets all levels of the sink, so that the result does not depend on the node's current levels.
   */
  private static ParameterChange change(int id, String sink, LogLevels from, LogLevels to) {
    return new ParameterChange(
        "logging > " + sink,
        Optional.of(from.text()),
        Optional.of(to.text()),
        ChangeImpact.DYNAMIC,
        "log levels are dynamic",
        to.assignments().stream().map(one -> SetConfigCommand.logLevel(id, one)).toList(),
        /* requiresAllNodes= */ false);
  }
}
