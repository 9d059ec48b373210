package io.acko.domain.failure;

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
public record Finding(
    String rule, Severity severity, String path, String value, String message, String fix) {

  /** Returns the findings that deny a change, in their order. */
  public static List<Finding> errors(List<Finding> findings) {
    return findings.stream().filter(finding -> finding.severity.refuses()).toList();
  }

  /** Returns the findings that do not deny a change, in their order. */
  public static List<Finding> warnings(List<Finding> findings) {
    return findings.stream().filter(finding -> !finding.severity.refuses()).toList();
  }

  /** Formats path, message, fix and rule id as one line. */
  public String text() {
    return path + ": " + message + "; " + fix + " [" + rule + "]";
  }

  public Finding withSeverity(Severity other) {
    return new Finding(rule, other, path, value, message, fix);
  }

  public Finding withPath(String other) {
    return new Finding(rule, severity, other, value, message, fix);
  }

  public Finding withValue(String other) {
    return new Finding(rule, severity, path, other, message, fix);
  }

  /** Appends a note in parentheses to the message. */
  public Finding withNote(String note) {
    return new Finding(rule, severity, path, value, message + " (" + note + ")", fix);
  }
}
