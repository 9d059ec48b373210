package io.acko.adapters.ui.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.aerospike.parameter.NameSuggestions;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a resource that is meant for this operator, but would be skipped because its API group is
 * misspelled.
 */
final class MisspelledGroup {
  private static final String GROUP = "acko.io";
  private static final int MAX_EDITS = 2;

  private MisspelledGroup() {}

  static Optional<String> error(ParsedResource given) {
    if (!isMisspelled(given)) {
      return Optional.empty();
    }
    return Optional.of(
        "%s: apiVersion '%s' of %s/%s is not that of this operator; use acko.io/v1alpha1"
            .formatted(
                given.location("apiVersion"), given.apiVersion(), given.kind(), given.name()));
  }

  private static boolean isMisspelled(ParsedResource given) {
    String group = given.apiVersion().split("/", 2)[0];
    // Aerospike's own operator has kinds with the same names. Its resources are not misspelled, and
    // changing their apiVersion would not make them valid.
    boolean isVendor = group.equals("aerospike.com") || group.equals("asdb.aerospike.com");
    if (given.apiVersion().startsWith(GROUP + "/") || isVendor) {
      return false;
    }
    return resemblesOurGroup(group)
        || Stream.of(ValidatedResourceKind.values())
            .anyMatch(kind -> isWithin(MAX_EDITS, given.kind(), kind.text()));
  }

  /**
   * Returns whether a group looks like a misspelling of acko.io. A group at an edit distance of 1
   * always counts as a misspelling. At a distance of 2, it counts only if all its characters occur
   * in "acko.io". This excludes real groups such as acme.io.
   */
  private static boolean resemblesOurGroup(String group) {
    boolean hasOnlyOurLetters = group.chars().allMatch(letter -> GROUP.indexOf(letter) >= 0);
    return isWithin(hasOnlyOurLetters ? MAX_EDITS : 1, group, GROUP);
  }

  private static boolean isWithin(int edits, String one, String other) {
    // The lengths come first, because the distance of a huge text needs too much memory.
    return Math.abs(one.length() - other.length()) <= edits
        && NameSuggestions.distance(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT))
            <= edits;
  }
}
