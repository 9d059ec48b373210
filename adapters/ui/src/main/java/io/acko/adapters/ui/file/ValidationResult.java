package io.acko.adapters.ui.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import java.util.List;

/** An input resource and its validation findings. */
public record ValidationResult(ParsedResource given, List<Remark> remarks) {
  public ValidationResult {
    remarks = List.copyOf(remarks);
  }

  /** Returns the number of errors. */
  public long errors() {
    return remarks.stream().filter(Remark::isError).count();
  }

  /** Returns the number of warnings. */
  public long warnings() {
    return remarks.size() - errors();
  }

  /**
   * One error or warning.
   *
   * @param rule the rule ID
   * @param value empty if the field is missing
   */
  public record Remark(
      boolean isError, String rule, String path, String value, String message, String fix) {}
}
