package io.acko.domain.spec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A label selector in {@code kubectl -l} syntax that limits which clusters an operator manages.
 *
 * <p>It is evaluated here instead of by the API server, because the webhook must also see the
 * clusters of other operators.
 */
public record ManagedClusterSelector(List<Requirement> requirements) {
  /** Selects all clusters. */
  public static final ManagedClusterSelector ALL = new ManagedClusterSelector(List.of());

  private static final String WORD = "[A-Za-z0-9](?:[\\w.-]*[A-Za-z0-9])?";
  private static final String KEY = "(?:[a-z0-9.-]+/)?" + WORD;
  private static final String VALUE = "(?:" + WORD + ")?";
  private static final Pattern REQUIREMENT =
      Pattern.compile(
          "\\s*(?:(?<not>!?)\\s*(?<there>%1$s)|(?<key>%1$s)\\s*(?<is>==?|!=)\\s*(?<value>%2$s)|(?<one>%1$s)\\s+(?<in>in|notin)\\s*\\((?<values>\\s*%2$s\\s*(?:,\\s*%2$s\\s*)*)\\))\\s*(?=,|$)"
              .formatted(KEY, VALUE));

  public ManagedClusterSelector {
    requirements = List.copyOf(requirements);
  }

  /**
   * One requirement of the selector.
   *
   * @param values the matching values; empty if the label only has to exist
   * @param negated whether the match is inverted; a missing label then satisfies the requirement
   */
  public record Requirement(String key, Optional<Set<String>> values, boolean negated) {
    boolean fits(Map<String, String> labels) {
      boolean there =
          labels.containsKey(key)
              && values.map(some -> some.contains(labels.get(key))).orElse(true);
      return there != negated;
    }
  }

  /** Parses a selector; empty if it is malformed. A blank text selects all clusters. */
  public static Optional<ManagedClusterSelector> parse(String text) {
    if (text.isBlank()) {
      return Optional.of(ALL);
    }
    List<Requirement> requirements = new ArrayList<>();
    Matcher next = REQUIREMENT.matcher(text);
    int from = 0;
    while (next.region(from, text.length()).lookingAt()) {
      requirements.add(read(next));
      if (next.end() == text.length()) {
        return Optional.of(new ManagedClusterSelector(requirements));
      }
      from = next.end() + 1;
    }
    return Optional.empty();
  }

  private static Requirement read(Matcher found) {
    if (found.group("key") != null) {
      boolean negated = found.group("is").equals("!=");
      return new Requirement(
          found.group("key"), Optional.of(Set.of(found.group("value"))), negated);
    }
    if (found.group("one") != null) {
      Set<String> values =
          Arrays.stream(found.group("values").split(",", -1))
              .map(String::strip)
              .collect(Collectors.toUnmodifiableSet());
      return new Requirement(
          found.group("one"), Optional.of(values), found.group("in").equals("notin"));
    }
    return new Requirement(found.group("there"), Optional.empty(), found.group("not").equals("!"));
  }

  /** Returns whether the labels satisfy every requirement. */
  public boolean selects(Map<String, String> labels) {
    return requirements.stream().allMatch(one -> one.fits(labels));
  }
}
