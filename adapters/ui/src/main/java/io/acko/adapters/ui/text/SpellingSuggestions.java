package io.acko.adapters.ui.text;

import io.acko.domain.aerospike.parameter.NameSuggestions;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests the closest known name for a misspelled one. */
public final class SpellingSuggestions {
  private SpellingSuggestions() {}

  /** Returns the known name with the smallest edit distance, if it is close enough. */
  public static Optional<String> closest(String word, Collection<String> known) {
    return known.stream()
        .min(Comparator.comparingInt(candidate -> edits(word, candidate)))
        .filter(candidate -> edits(word, candidate) <= Math.max(2, candidate.length() / 3));
  }

  /** Returns a "did you mean" suffix for an error message, or an empty string. */
  public static String hint(String word, Collection<String> known) {
    return closest(word, known).map(near -> "; did you mean " + near + "?").orElse("");
  }

  private static int edits(String one, String other) {
    return NameSuggestions.distance(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
  }
}
