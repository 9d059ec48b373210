package io.acko.adapters.cli.explain;

import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ConfigSectionDefinition;
import io.acko.domain.aerospike.parameter.NameSuggestions;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.RemovedParameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds Aerospike parameters by the end of their path, across all known server versions.
 *
 * <p>A path such as {@code network/heartbeat/interval} consists of a context (the enclosing
 * sections) and a name. The argument {@code written} has the segments that the user typed, such as
 * {@code [heartbeat, interval]}.
 */
final class ParameterIndex {
  /** Separates the name of a section from its type, as in {@code storage-engine-memory}. */
  private static final String TYPED = "-";

  private final List<ParameterTable> tables =
      ParameterTable.versions().stream().map(ParameterTable::of).toList();
  private final ParameterTable newest = tables.getLast();

  /** Returns the parameters of any version whose path has this suffix, as {@code context/name}. */
  SortedSet<String> matching(List<String> written) {
    SortedSet<String> found = new TreeSet<>();
    for (ParameterTable table : tables) {
      for (ConfigParameter one : table.parameters()) {
        if (hasSuffix(path(one.context(), one.name()), written, table)) {
          found.add(one.context() + "/" + one.name());
        }
      }
    }
    return found;
  }

  /** Returns the newest version's sections whose path has this suffix. Plural names match too. */
  List<ConfigSectionDefinition> sections(List<String> written) {
    return newest.sections().stream()
        .filter(one -> hasSuffix(path(one.context(), one.name()), singular(written, one), newest))
        .toList();
  }

  /**
   * Returns the names directly inside a context in the newest server version: first the parameters,
   * then the sections. Enterprise-only names are omitted.
   */
  List<String> inside(String context) {
    List<String> names = new ArrayList<>();
    newest.parameters().stream()
        .filter(one -> one.context().equals(context) && !one.isEnterpriseOnly())
        .forEach(one -> names.add(one.name()));
    newest.sections().stream()
        .filter(one -> one.context().equals(context) && !one.isEnterpriseOnly())
        .filter(one -> !one.name().matches("(storage-engine|index-type|sindex-type)-.*"))
        .forEach(one -> names.add(one.name() + " {}"));
    return names;
  }

  /** Replaces the plural of the section at the end of a path with its name. */
  private static List<String> singular(List<String> steps, ConfigSectionDefinition section) {
    List<String> copy = new ArrayList<>(steps);
    if (section.plural().equals(Optional.of(steps.getLast()))) {
      copy.set(copy.size() - 1, section.name());
    }
    return copy;
  }

  /** Returns the removed parameters whose path has this suffix. */
  List<RemovedParameter> removed(List<String> written) {
    return newest.obsolete().stream()
        .filter(one -> hasSuffix(path(one.context(), one.name()), written, newest))
        .toList();
  }

  /** Returns similar names to suggest. */
  List<String> similar(String name) {
    SortedSet<String> names = new TreeSet<>();
    tables.forEach(table -> table.parameters().forEach(one -> names.add(one.name())));
    return NameSuggestions.nearest(name, names);
  }

  /** Returns the path in the spec, where repeated sections use their plural name. */
  List<String> specPath(String context, String name) {
    List<String> steps = new ArrayList<>(List.of("spec", "aerospikeConfig"));
    String above = "";
    for (String part : context.isEmpty() ? List.<String>of() : List.of(context.split("/", -1))) {
      Optional<String> plural = newest.section(above, part).flatMap(section -> section.plural());
      steps.add(
          plural
              .map(many -> many + "[]")
              .orElse(part.replaceFirst("^(storage-engine|index-type|sindex-type)-.*", "$1")));
      above = above.isEmpty() ? part : above + "/" + part;
    }
    steps.add(name);
    return steps;
  }

  private static List<String> path(String context, String name) {
    List<String> steps = new ArrayList<>();
    if (!context.isEmpty()) {
      steps.addAll(List.of(context.split("/", -1)));
    }
    steps.add(name);
    return steps;
  }

  private static boolean hasSuffix(List<String> path, List<String> written, ParameterTable table) {
    int offset = path.size() - written.size();
    if (offset < 0) {
      return false;
    }
    for (int i = 0; i < written.size(); i++) {
      String above = String.join("/", path.subList(0, offset + i));
      boolean last = i == written.size() - 1;
      if (!matchesSegment(path.get(offset + i), written.get(i), above, last, table)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether a segment that the user typed matches the segment {@code step} of a path.
   * Except in the last segment, the user may omit a section's type or use its plural name.
   *
   * @param above the path before {@code step}
   */
  private static boolean matchesSegment(
      String step, String written, String above, boolean last, ParameterTable table) {
    return step.equals(written)
        || (!last
            && (step.startsWith(written + TYPED)
                || table
                    .section(above, step)
                    .flatMap(section -> section.plural())
                    .equals(Optional.of(written))));
  }
}
