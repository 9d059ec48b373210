package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.parameter.ConfigSectionDefinition;
import io.acko.domain.aerospike.parameter.ParameterTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Identifies one section of {@code aerospike.conf}, such as {@code namespace test}. The context is
 * the kind of section, such as {@code namespace} or {@code network/heartbeat}. The labels, such as
 * {@code test}, distinguish sections of the same kind.
 *
 * @param labels the name and label of each enclosing section, outermost first
 */
record SectionPath(String context, List<List<String>> labels) {
  static final SectionPath TOP = new SectionPath("", List.of());

  SectionPath {
    labels = List.copyOf(labels);
  }

  SectionPath inside(ConfBlock block, ParameterTable table) {
    List<List<String>> deeper = new ArrayList<>(labels);
    List<String> step = new ArrayList<>(List.of(block.name()));
    step.addAll(block.label());
    deeper.add(List.copyOf(step));
    Optional<ConfigSectionDefinition> section = table.section(context, block.name());
    String inner = context.isEmpty() ? block.name() : context + "/" + block.name();
    boolean typed =
        section.filter(one -> one.kind() instanceof ConfigSectionDefinition.Typed).isPresent();
    return new SectionPath(
        typed && !block.label().isEmpty() ? inner + "-" + block.label().getFirst() : inner, deeper);
  }

  /** Returns the label of the enclosing section with this name, or the empty string. */
  String label(String section) {
    return labels.stream()
        .filter(step -> step.getFirst().equals(section) && step.size() > 1)
        .map(step -> String.join(" ", step.subList(1, step.size())))
        .findFirst()
        .orElse("");
  }

  /** Returns whether this is the given context or nested in it. */
  boolean isWithin(String outer) {
    return context.equals(outer) || context.startsWith(outer + "/");
  }

  String description() {
    return String.join(" > ", labels.stream().map(step -> String.join(" ", step)).toList());
  }
}
