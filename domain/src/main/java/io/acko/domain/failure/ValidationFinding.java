package io.acko.domain.failure;

import io.acko.domain.api.PublicApi;
import java.util.List;

/**
 * An error or a warning that a validation rule reports for a resource.
 *
 * @param rule the id of the rule; it never changes, so that users can search for it
 * @param path JSON path in the resource, such as {@code spec.rackConfig.racks[1].id}
 * @param value the offending value as text; empty if it is missing or was not recorded
 * @param message what is wrong, with the value
 * @param fix one sentence that says what to write instead
 */
@PublicApi(only = {"rule", "severity", "path", "value", "message", "fix", "text"})
public record ValidationFinding(
    String rule, Severity severity, String path, String value, String message, String fix) {

  /** Returns the findings that deny a change, in their order. */
  public static List<ValidationFinding> errors(List<ValidationFinding> findings) {
    return findings.stream().filter(finding -> finding.severity.isError()).toList();
  }

  public boolean isError() {
    return severity.isError();
  }

  /** Formats path, message, fix and rule id as one line. */
  public String text() {
    return path + ": " + message + "; " + fix + " [" + rule + "]";
  }

  public ValidationFinding withSeverity(Severity other) {
    return new ValidationFinding(rule, other, path, value, message, fix);
  }

  public ValidationFinding withPath(String other) {
    return new ValidationFinding(rule, severity, other, value, message, fix);
  }

  public ValidationFinding withValue(String other) {
    return new ValidationFinding(rule, severity, path, other, message, fix);
  }

  /** Appends a note in parentheses to the message. */
  public ValidationFinding withNote(String note) {
    return new ValidationFinding(rule, severity, path, value, message + " (" + note + ")", fix);
  }
}
