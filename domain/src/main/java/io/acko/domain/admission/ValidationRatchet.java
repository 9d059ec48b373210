package io.acko.domain.admission;

import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Downgrades an error to a warning if the stored object already has the same error (validation
 * ratcheting).
 *
 * <p>Otherwise a rule that is newer than a resource would block every update, even the removal of a
 * finalizer.
 *
 * <p>An error in a list item is recognized by the item's name instead of its index. It therefore
 * still counts as the same error after the user has reordered the list.
 */
record ValidationRatchet(Set<Key> stored) {

  /** The identity of a finding. The message contains every value that the finding depends on. */
  private record Key(String rule, String place, String value, String message) {
    static Key of(ValidationFinding finding, JsonObject object) {
      return new Key(
          finding.rule(),
          FieldPath.parse(finding.path()).identity(object),
          finding.value(),
          finding.message());
    }
  }

  static ValidationRatchet of(List<ValidationFinding> findings, JsonObject object) {
    Set<Key> stored = new HashSet<>();
    findings.forEach(finding -> stored.add(Key.of(finding, object)));
    return new ValidationRatchet(stored);
  }

  /**
   * Turns an error into a warning if the stored object has the same error. Returns any other
   * finding unchanged.
   */
  ValidationFinding apply(ValidationFinding finding, JsonObject object) {
    return finding.severity().isError() && stored.contains(Key.of(finding, object))
        ? finding
            .withSeverity(Severity.WARNING)
            .withNote("allowed because the stored resource already has this error")
        : finding;
  }
}
