package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.aerospike.parameter.ParameterTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares two configurations for one server version and classifies each difference.
 *
 * <p>Mesh seeds are ignored, so scaling restarts no pod.
 */
public final class ConfigDiff {
  private static final String ENGINE = "namespace/storage-engine-";

  private final FlattenedConfig before;
  private final FlattenedConfig after;
  private final ChangeClassifier classifier;
  private final List<ParameterChange> changes = new ArrayList<>();

  private ConfigDiff(ConfFile before, ConfFile after, ParameterTable table) {
    this.before = FlattenedConfig.of(before, table);
    this.after = FlattenedConfig.of(after, table);
    this.classifier = new ChangeClassifier(table, this.before, this.after);
  }

  /** Returns the differences and their impact. */
  public static ConfigChangeSet between(ConfFile before, ConfFile after, ParameterTable table) {
    ConfigDiff diff = new ConfigDiff(before, after, table);
    diff.changes.addAll(LogConfigDiff.between(before, after, table));
    Set<SectionPath> reported = diff.namespaces();
    reported.addAll(diff.engines(reported));
    diff.sections(reported);
    List<Ranked> lines = diff.lines(reported);
    lines.forEach(ranked -> diff.changes.add(ranked.change()));
    return new ConfigChangeSet(diff.changes, diff.commands(lines));
  }

  private record Ranked(ParameterChange change, SetConfigOrder order) {}

  private List<SetConfigCommand> commands(List<Ranked> lines) {
    List<SetConfigCommand> commands = new ArrayList<>();
    changes.stream()
        .filter(change -> change.path().startsWith("logging"))
        .forEach(change -> commands.addAll(change.commands()));
    lines.stream()
        .sorted(Comparator.comparing(Ranked::order))
        .forEach(ranked -> commands.addAll(ranked.change().commands()));
    return commands;
  }

  /** Reports added and removed namespaces, and returns the sections inside them. */
  private Set<SectionPath> namespaces() {
    Set<SectionPath> reported = new HashSet<>();
    for (SectionPath sectionPath : allSections()) {
      if (sectionPath.context().equals("namespace") && isAddedOrRemoved(sectionPath)) {
        boolean removed = before.sections().contains(sectionPath);
        boolean device = has(sectionPath, "device");
        changes.add(
            new ParameterChange(
                sectionPath.description(),
                removed ? Optional.of(ParameterChange.SECTION) : Optional.empty(),
                removed ? Optional.empty() : Optional.of(ParameterChange.SECTION),
                removed || device ? ChangeImpact.NEW_VOLUME_OR_WIPE : ChangeImpact.RESTART,
                removed
                    ? "its data becomes unavailable"
                    : "namespaces are created at startup"
                        + (device ? ", and this one needs new devices" : ""),
                List.of(),
                /* requiresAllNodes= */ false));
        allSections().stream()
            .filter(inner -> inner.label("namespace").equals(sectionPath.label("namespace")))
            .filter(inner -> inner.isWithin("namespace"))
            .forEach(reported::add);
      }
    }
    return reported;
  }

  private boolean has(SectionPath namespace, String parameter) {
    return after.values().keySet().stream()
        .filter(key -> key.name().equals(parameter))
        .anyMatch(key -> key.section().label("namespace").equals(namespace.label("namespace")));
  }

  /** Reports storage engines whose type changed, and returns their sections. */
  private Set<SectionPath> engines(Set<SectionPath> reported) {
    Set<SectionPath> changed = new LinkedHashSet<>();
    for (SectionPath sectionPath : allSections()) {
      if (sectionPath.context().startsWith(ENGINE)
          && isAddedOrRemoved(sectionPath)
          && !reported.contains(sectionPath)) {
        changed.add(sectionPath);
      }
    }
    changed.stream()
        .map(sectionPath -> sectionPath.label("namespace"))
        .distinct()
        .forEach(
            namespace ->
                changes.add(
                    new ParameterChange(
                        "namespace " + namespace + " > storage-engine",
                        engine(before, namespace),
                        engine(after, namespace),
                        ChangeImpact.NEW_VOLUME_OR_WIPE,
                        "the new storage engine starts without the existing data",
                        List.of(),
                        /* requiresAllNodes= */ false)));
    return changed;
  }

  private static Optional<String> engine(FlattenedConfig lines, String namespace) {
    return lines.sections().stream()
        .filter(sectionPath -> sectionPath.context().startsWith(ENGINE))
        .filter(sectionPath -> sectionPath.label("namespace").equals(namespace))
        .map(sectionPath -> sectionPath.label("storage-engine"))
        .findFirst();
  }

  /** Reports an added or removed admin section. */
  private void sections(Set<SectionPath> reported) {
    for (SectionPath sectionPath : allSections()) {
      boolean named = sectionPath.context().equals("network/admin");
      if (named && isAddedOrRemoved(sectionPath) && !reported.contains(sectionPath)) {
        changes.add(
            classifier.change(
                new ParameterKey(sectionPath, "port"),
                ChangeImpact.RESTART,
                "ports are opened at startup"));
        reported.add(sectionPath);
      }
    }
  }

  /**
   * Returns the changes of single parameters outside the logging section.
   *
   * @param reported the sections whose change is already reported as a whole. They are skipped
   */
  private List<Ranked> lines(Set<SectionPath> reported) {
    Set<ParameterKey> lines = new LinkedHashSet<>(before.values().keySet());
    lines.addAll(after.values().keySet());
    List<Ranked> ranked = new ArrayList<>();
    for (ParameterKey key : lines) {
      boolean differs = !before.value(key).equals(after.value(key));
      if (differs && !key.section().isWithin("logging") && !reported.contains(key.section())) {
        classifier.of(key).map(change -> new Ranked(change, order(key))).ifPresent(ranked::add);
      }
    }
    return ranked;
  }

  private SetConfigOrder order(ParameterKey key) {
    return SetConfigOrder.of(key.name(), before.value(key), after.value(key));
  }

  private boolean isAddedOrRemoved(SectionPath sectionPath) {
    return before.sections().contains(sectionPath) != after.sections().contains(sectionPath);
  }

  private Set<SectionPath> allSections() {
    Set<SectionPath> allSections = new LinkedHashSet<>(before.sections());
    allSections.addAll(after.sections());
    return allSections;
  }
}
