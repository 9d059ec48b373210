package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.parameter.ParameterTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares two configurations of one server version and says what the difference asks for.
 *
 * <p>Both are to be trees of one kind: of two specs, or of two files with what the operator adds.
 * Mesh seeds and node ids are no difference, since scaling restarts nobody.
 */
public final class ConfigDiff {
  private static final String ENGINE = "namespace/storage-engine-";

  private final FlattenedConfig before;
  private final FlattenedConfig after;
  private final ChangeClassifier judgement;
  private final List<ParameterChange> changes = new ArrayList<>();

  private ConfigDiff(ConfFile before, ConfFile after, ParameterTable table) {
    this.before = FlattenedConfig.of(before, table);
    this.after = FlattenedConfig.of(after, table);
    this.judgement = new ChangeClassifier(table, this.before, this.after);
  }

  /** What differs, and what that asks for. */
  public static ConfigChangeSet between(ConfFile before, ConfFile after, ParameterTable table) {
    ConfigDiff diff = new ConfigDiff(before, after, table);
    diff.changes.addAll(LogConfigDiff.between(before, after));
    Set<SectionPath> told = diff.namespaces();
    told.addAll(diff.engines(told));
    diff.sections(told);
    List<Ranked> lines = diff.lines(told);
    lines.forEach(ranked -> diff.changes.add(ranked.change()));
    return new ConfigChangeSet(diff.changes, diff.commands(lines));
  }

  private record Ranked(ParameterChange change, SetConfigOrder order) {}

  private List<SetConfigCommand> commands(List<Ranked> lines) {
    List<SetConfigCommand> commands = new ArrayList<>();
    changes.stream()
        .filter(change -> change.where().startsWith("logging"))
        .forEach(change -> commands.addAll(change.commands()));
    lines.stream()
        .sorted(Comparator.comparing(Ranked::order))
        .forEach(ranked -> commands.addAll(ranked.change().commands()));
    return commands;
  }

  /** Namespaces that only one side has; the answer is everything inside them, which is told. */
  private Set<SectionPath> namespaces() {
    Set<SectionPath> told = new HashSet<>();
    for (SectionPath spot : both()) {
      if (spot.context().equals("namespace") && isOneSided(spot)) {
        boolean gone = before.spots().contains(spot);
        boolean device = has(spot, "device");
        changes.add(
            new ParameterChange(
                spot.words(),
                gone ? Optional.of(ParameterChange.SECTION) : Optional.empty(),
                gone ? Optional.empty() : Optional.of(ParameterChange.SECTION),
                gone || device ? ChangeImpact.NEW_VOLUME_OR_WIPE : ChangeImpact.RESTART,
                gone
                    ? "its data is no longer served"
                    : "servers make their namespaces at start" + (device ? ", on new devices" : ""),
                List.of(),
                false));
        both().stream()
            .filter(inner -> inner.label("namespace").equals(spot.label("namespace")))
            .filter(inner -> inner.isWithin("namespace"))
            .forEach(told::add);
      }
    }
    return told;
  }

  private boolean has(SectionPath namespace, String parameter) {
    return after.values().keySet().stream()
        .filter(line -> line.name().equals(parameter))
        .anyMatch(line -> line.spot().label("namespace").equals(namespace.label("namespace")));
  }

  /** Storage engines of another type than before; what is inside is not compared. */
  private Set<SectionPath> engines(Set<SectionPath> told) {
    Set<SectionPath> changed = new LinkedHashSet<>();
    for (SectionPath spot : both()) {
      if (spot.context().startsWith(ENGINE) && isOneSided(spot) && !told.contains(spot)) {
        changed.add(spot);
      }
    }
    changed.stream()
        .map(spot -> spot.label("namespace"))
        .distinct()
        .forEach(
            namespace ->
                changes.add(
                    new ParameterChange(
                        "namespace " + namespace + " > storage-engine",
                        engine(before, namespace),
                        engine(after, namespace),
                        ChangeImpact.NEW_VOLUME_OR_WIPE,
                        "another engine starts without the data of the former",
                        List.of(),
                        false)));
    return changed;
  }

  private static Optional<String> engine(FlattenedConfig lines, String namespace) {
    return lines.spots().stream()
        .filter(spot -> spot.context().startsWith(ENGINE))
        .filter(spot -> spot.label("namespace").equals(namespace))
        .map(spot -> spot.label("storage-engine"))
        .findFirst();
  }

  /** Sections that only one side has, unless their parameters tell it. */
  private void sections(Set<SectionPath> told) {
    for (SectionPath spot : both()) {
      boolean named = spot.context().equals("network/admin");
      if (named && isOneSided(spot) && !told.contains(spot)) {
        changes.add(
            judgement.change(
                new ParameterKey(spot, "port"),
                ChangeImpact.RESTART,
                "servers listen from their start"));
        told.add(spot);
      }
    }
  }

  private List<Ranked> lines(Set<SectionPath> told) {
    Set<ParameterKey> lines = new LinkedHashSet<>(before.values().keySet());
    lines.addAll(after.values().keySet());
    List<Ranked> ranked = new ArrayList<>();
    for (ParameterKey line : lines) {
      boolean differs = !before.value(line).equals(after.value(line));
      if (differs && !line.spot().isWithin("logging") && !told.contains(line.spot())) {
        judgement.of(line).map(change -> new Ranked(change, order(line))).ifPresent(ranked::add);
      }
    }
    return ranked;
  }

  private SetConfigOrder order(ParameterKey line) {
    return SetConfigOrder.of(line.name(), before.value(line), after.value(line));
  }

  private boolean isOneSided(SectionPath spot) {
    return before.spots().contains(spot) != after.spots().contains(spot);
  }

  private Set<SectionPath> both() {
    Set<SectionPath> both = new LinkedHashSet<>(before.spots());
    both.addAll(after.spots());
    return both;
  }
}
