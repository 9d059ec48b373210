package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.parameter.LogLevelValueType;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.failure.Finding;
import java.util.List;
import java.util.regex.Pattern;

/** Says of a name that no server knows what may have been meant. */
final class UnknownParameterHints {
  /** What fields of the cluster are called like. */
  private static final Pattern CAMEL_CASE = Pattern.compile("[a-z][A-Za-z]+");

  private final ParameterTable table;
  private final List<Finding> findings;

  UnknownParameterHints(ParameterTable table, List<Finding> findings) {
    this.table = table;
    this.findings = findings;
  }

  void tell(ConfigLocation place, String name, List<String> similar, List<String> elsewhere) {
    String key = ConfigValueReader.printable(name);
    String fix = "remove it";
    if (isLoggingContext(place, key)) {
      fix = "write context: " + key + " LEVEL, such as context: any info";
    } else if (!elsewhere.isEmpty()) {
      fix =
          "move it to "
              + String.join(" or ", elsewhere.stream().map(UnknownParameterHints::words).toList());
    } else if (!similar.isEmpty()) {
      fix = "did you mean " + String.join(" or ", similar) + "?";
    } else if (place.context().isEmpty() && CAMEL_CASE.matcher(key).matches()) {
      fix = "remove it, or move it beside aerospikeConfig if it is a field of the cluster";
    }
    findings.add(ConfigSyntaxRules.UNKNOWN_NAME.finding(place.path(key), key, place.words(), fix));
  }

  private boolean isLoggingContext(ConfigLocation place, String key) {
    return table
        .parameter(place.context(), "context")
        .filter(
            parameter ->
                parameter.form() instanceof LogLevelValueType(_, var all) && all.contains(key))
        .isPresent();
  }

  private static String words(String context) {
    return context.isEmpty() ? "the top" : context.replace("/", " > ");
  }
}
