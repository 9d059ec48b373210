package io.acko.domain.aerospike.parameter;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Suggests corrections for a misspelled name by Damerau-Levenshtein distance. */
public final class NameSuggestions {
  private static final int MAX_SUGGESTIONS = 3;

  /** Shorter names are too much alike: {@code as} and {@code os} are both logging contexts. */
  private static final int MIN_DISTINCTIVE_LENGTH = 3;

  private NameSuggestions() {}

  /** Returns up to three similar names, the closest first. */
  public static List<String> nearest(String name, Collection<String> names) {
    int maxDistance = Math.max(2, name.length() / 4);
    return names.stream()
        .filter(other -> Math.abs(other.length() - name.length()) <= maxDistance)
        .filter(other -> distance(name, other) <= maxDistance)
        .sorted(
            Comparator.<String>comparingInt(other -> distance(name, other))
                .thenComparing(Comparator.naturalOrder()))
        .limit(MAX_SUGGESTIONS)
        .toList();
  }

  /**
   * Returns whether a name is so close to a known name that a newer server is unlikely to have
   * both. That is the case if one letter is changed, missing or extra, or if two adjacent letters
   * are swapped. Two such differences do not count, because new names are formed that way:
   *
   * <ul>
   *   <li>An added prefix, as in {@code sindex-stage-size} beside {@code index-stage-size}.
   *   <li>Another number, as in {@code v4} beside {@code v3}.
   * </ul>
   */
  static boolean isObviousMisspelling(String name, Collection<String> known) {
    List<String> close =
        known.stream()
            .filter(other -> other.length() >= MIN_DISTINCTIVE_LENGTH)
            .filter(other -> Math.abs(other.length() - name.length()) <= 1)
            .filter(other -> distance(name, other) == 1)
            .filter(other -> !withoutDigits(name).equals(withoutDigits(other)))
            .toList();
    return !known.contains(name) && !close.isEmpty() && close.stream().noneMatch(name::endsWith);
  }

  private static String withoutDigits(String name) {
    return name.replaceAll("[0-9]", "");
  }

  /** Counts the insertions, deletions, substitutions and swaps of adjacent characters needed. */
  public static int distance(String from, String to) {
    int[][] cost = new int[from.length() + 1][to.length() + 1];
    for (int i = 0; i <= from.length(); i++) {
      for (int j = 0; j <= to.length(); j++) {
        cost[i][j] = i == 0 || j == 0 ? i + j : step(cost, from, to, i, j);
      }
    }
    return cost[from.length()][to.length()];
  }

  private static int step(int[][] cost, String from, String to, int i, int j) {
    boolean same = from.charAt(i - 1) == to.charAt(j - 1);
    int best =
        Math.min(cost[i - 1][j - 1] + (same ? 0 : 1), Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
    boolean swapped =
        i > 1
            && j > 1
            && from.charAt(i - 1) == to.charAt(j - 2)
            && from.charAt(i - 2) == to.charAt(j - 1);
    return swapped ? Math.min(best, cost[i - 2][j - 2] + 1) : best;
  }
}
