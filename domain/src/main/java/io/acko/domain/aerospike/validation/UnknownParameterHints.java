package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.parameter.LogLevelValueType;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.Replacements;
import io.acko.domain.failure.ValidationFinding;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reports an unknown parameter name with a suggestion for the fix. */
final class UnknownParameterHints {

  /** The naming style of the fields of the cluster spec. */
  private static final Pattern CAMEL_CASE = Pattern.compile("[a-z][A-Za-z]+");

  private final ParameterTable table;
  private final List<ValidationFinding> findings;

  /** The paths of the names for which a similar name was suggested. */
  private final Set<String> misspelled = new TreeSet<>();

  UnknownParameterHints(ParameterTable table, List<ValidationFinding> findings) {
    this.table = table;
    this.findings = findings;
  }

  void report(ConfigLocation location, String name, List<String> similar, List<String> elsewhere) {
    String key = ConfigValueReader.printable(name);
    findings.add(
        ConfigSyntaxRules.UNKNOWN_NAME.finding(
            location.path(key),
            key,
            location.description(),
            fix(location, key, similar, elsewhere)));
  }

  /**
   * Returns the most likely correction of an unknown name.
   *
   * @param similar the known names in the same section that have a similar spelling
   * @param elsewhere the other sections that accept exactly this name
   */
  String fix(ConfigLocation location, String key, List<String> similar, List<String> elsewhere) {
    Optional<String> replacement = Replacements.of(location.context(), key);
    if (replacement.isPresent()) {
      return replacement.get();
    }
    if (isLoggingContext(location, key)) {
      return "use context: " + key + " <level>, such as context: any info";
    }
    if (!elsewhere.isEmpty()) {
      return misplaced(location, elsewhere);
    }
    if (!similar.isEmpty()) {
      misspelled.add(location.path(key));
      return "did you mean " + String.join(" or ", similar) + "?";
    }
    if (location.context().isEmpty() && CAMEL_CASE.matcher(key).matches()) {
      return "remove it, or move it out of aerospikeConfig if it is a field of the cluster spec";
    }
    return "remove it";
  }

  /** Returns whether a finding reports a name that is probably a misspelling of a known one. */
  boolean isMisspelling(ValidationFinding finding) {
    return misspelled.contains(finding.path());
  }

  private boolean isLoggingContext(ConfigLocation location, String key) {
    return table
        .parameter(location.context(), "context")
        .filter(
            parameter ->
                parameter.type() instanceof LogLevelValueType(_, var all) && all.contains(key))
        .isPresent();
  }

  /**
   * Returns the advice for a parameter that belongs in another section. Normally the advice is to
   * move it. But the section may be right and only have the wrong type, such as a memory storage
   * engine with a parameter of the device engine. The advice is then to remove the parameter.
   */
  private static String misplaced(ConfigLocation location, List<String> contexts) {
    List<String> sections = contexts.stream().map(ConfigLocation::describe).distinct().toList();
    if (!sections.contains(location.description())) {
      return "move it to " + String.join(" or ", sections);
    }
    String type = location.context().replaceFirst(".*[/-]", "");
    return "remove it: it does not apply to type "
        + type
        + (type.equals(StorageEngine.MEMORY) ? " (which data-in-memory: true also selects)" : "");
  }
}
