package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.parameter.LogLevelValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Compares logging sections. Log levels change dynamically with {@code log-set}, which identifies a
 * sink by its position in the file. Any other change requires a restart (8.1.2).
 */
final class LogConfigDiff {
  private static final String CONTEXT = "context";

  /** The level of a context that is not configured. */
  private static final String DEFAULT_LEVEL = "critical";

  private LogConfigDiff() {}

  static List<ParameterChange> between(ConfFile before, ConfFile after) {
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
              false));
    }
    List<ParameterChange> changes = new ArrayList<>();
    for (int id = 0; id < old.size(); id++) {
      changes.addAll(levels(id, old.get(id), now.get(id)));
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

  /** Returns the level by context. A line for {@code any} overrides all earlier lines. */
  private static Map<String, String> levels(ConfBlock sink) {
    Map<String, String> levels = new LinkedHashMap<>();
    levels.put(LogLevelValueType.ANY, DEFAULT_LEVEL);
    for (ConfItem item : sink.items()) {
      if (item instanceof ConfSetting(String name, List<String> words)
          && name.equals(CONTEXT)
          && words.size() == 2) {
        if (words.getFirst().equals(LogLevelValueType.ANY)) {
          levels.clear();
        }
        levels.put(words.getFirst(), words.getLast().toLowerCase(Locale.ROOT));
      }
    }
    return levels;
  }

  private static List<ParameterChange> levels(int id, ConfBlock old, ConfBlock now) {
    Map<String, String> before = levels(old);
    Map<String, String> after = levels(now);
    boolean all = !level(before, LogLevelValueType.ANY).equals(level(after, LogLevelValueType.ANY));
    List<ParameterChange> changes = new ArrayList<>();
    if (all) {
      changes.add(change(id, LogLevelValueType.ANY, before, after));
    }
    TreeSet<String> contexts = new TreeSet<>(before.keySet());
    contexts.addAll(after.keySet());
    contexts.remove(LogLevelValueType.ANY);
    for (String context : contexts) {
      String reached =
          level(
              all ? Map.of(LogLevelValueType.ANY, level(after, LogLevelValueType.ANY)) : before,
              context);
      if (!reached.equals(level(after, context))) {
        changes.add(change(id, context, before, after));
      }
    }
    return changes;
  }

  private static String level(Map<String, String> levels, String context) {
    return levels.getOrDefault(context, levels.getOrDefault(LogLevelValueType.ANY, DEFAULT_LEVEL));
  }

  private static ParameterChange change(
      int id, String context, Map<String, String> before, Map<String, String> after) {
    String level = level(after, context);
    return new ParameterChange(
        "logging > sink " + id + " > " + context,
        Optional.of(level(before, context)),
        Optional.of(level),
        ChangeImpact.DYNAMIC,
        "log levels are dynamic",
        List.of(new SetConfigCommand("log-set:id=" + id + ";" + context + "=" + level)),
        false);
  }
}
