package io.acko.adapters.ui.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.domain.failure.ValidationFinding;
import java.util.List;

/** An input resource and its validation findings. */
public record ValidationResult(ParsedResource resource, List<ValidationFinding> problems) {
  public ValidationResult {
    problems = List.copyOf(problems);
  }

  /** Returns the number of errors. */
  public long errors() {
    return ValidationFinding.errors(problems).size();
  }

  /** Returns the number of warnings. */
  public long warnings() {
    return problems.size() - errors();
  }
}
