package io.acko.domain.aerospike.parameter;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Suggests corrections for a misspelled name by Damerau-Levenshtein distance. */
public final class NameSuggestions {
  private static final int MAX_SUGGESTIONS = 3;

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
