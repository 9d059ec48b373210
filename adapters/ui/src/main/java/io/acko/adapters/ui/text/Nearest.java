package io.acko.adapters.ui.text;

import io.acko.domain.aerospike.parameter.NameSuggestions;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the known word that was probably meant. */
public final class Nearest {
  private Nearest() {}

  /** The known word with the fewest edits to {@code word}, if those are few for its length. */
  public static Optional<String> to(String word, Collection<String> known) {
    return known.stream()
        .min(Comparator.comparingInt(candidate -> edits(word, candidate)))
        .filter(candidate -> edits(word, candidate) <= Math.max(2, candidate.length() / 3));
  }

  /** A sentence to be put behind an error, empty when nothing is near. */
  public static String hint(String word, Collection<String> known) {
    return to(word, known).map(near -> "; did you mean " + near + "?").orElse("");
  }

  private static int edits(String one, String other) {
    return NameSuggestions.distance(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
  }
}
