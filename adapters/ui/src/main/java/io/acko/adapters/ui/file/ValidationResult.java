package io.acko.adapters.ui.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import java.util.List;

/** An input resource and its validation findings. */
public record ValidationResult(ParsedResource resource, List<Problem> problems) {
  public ValidationResult {
    problems = List.copyOf(problems);
  }

  /** Returns the number of errors. */
  public long errors() {
    return problems.stream().filter(Problem::isError).count();
  }

  /** Returns the number of warnings. */
  public long warnings() {
    return problems.size() - errors();
  }

  /**
   * One error or warning.
   *
   * @param rule the rule ID
   * @param value empty if the field is missing
   */
  public record Problem(
      boolean isError, String rule, String path, String value, String message, String fix) {}
}
