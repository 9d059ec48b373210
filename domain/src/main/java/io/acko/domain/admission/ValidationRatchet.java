package io.acko.domain.admission;

import io.acko.domain.failure.Finding;
import io.acko.domain.failure.Severity;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells what a change brings in from what was there before.
 *
 * <p>A rule that is younger than a resource must not lock it: its owner could not even take a
 * finalizer off. So what the stored object has broken already, at the same value, is told and not
 * refused. Items of lists are known by their names, so that it may move.
 */
record ValidationRatchet(Set<Key> stored) {

  /** A finding as far as it must be the same; the message has every value that it depends on. */
  private record Key(String rule, String place, String value, String message) {
    static Key of(Finding finding, JsonObject object) {
      return new Key(
          finding.rule(),
          FieldPath.parse(finding.path()).identity(object),
          finding.value(),
          finding.message());
    }
  }

  static ValidationRatchet of(List<Finding> findings, JsonObject object) {
    Set<Key> stored = new HashSet<>();
    findings.forEach(finding -> stored.add(Key.of(finding, object)));
    return new ValidationRatchet(stored);
  }

  /** The finding, as a warning if the stored object has it, too. */
  Finding judge(Finding finding, JsonObject object) {
    return finding.severity().refuses() && stored.contains(Key.of(finding, object))
        ? finding.withSeverity(Severity.WARN).withNote("not refused, it was there before")
        : finding;
  }
}
