package io.acko.domain.aerospike.parameter;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A logging context and a level, separated by a space, such as {@code any info}. A logging context
 * is a module of the server.
 */
public record LogLevelValueType(List<String> levels, List<String> contexts) implements ValueType {
  /** The context that matches all contexts. */
  public static final String ANY = "any";

  public LogLevelValueType {
    levels = List.copyOf(levels);
    contexts = List.copyOf(contexts);
  }

  @Override
  public Optional<String> validate(List<String> words) {
    if (words.size() != 2) {
      return Optional.of("must be a context and a level, not '" + String.join(" ", words) + "'");
    }
    boolean known =
        contexts.contains(words.getFirst())
            && levels.contains(words.getLast().toLowerCase(Locale.ROOT));
    return known
        ? Optional.empty()
        : Optional.of(
            "can't add logging context " + String.join(" ", words) + nearest(words.getFirst()));
  }

  private String nearest(String context) {
    return contexts.contains(context)
        ? ""
        : NameSuggestions.nearest(context, contexts).stream()
            .findFirst()
            .map(name -> " (did you mean " + name + "?)")
            .orElse("");
  }

  @Override
  public boolean isObviousMisspelling(List<String> words) {
    return words.size() == 2
        && (NameSuggestions.isObviousMisspelling(words.getFirst(), contexts)
            || NameSuggestions.isObviousMisspelling(canonical(words).getLast(), levels));
  }

  @Override
  public String fix() {
    return "use a context such as 'any', a space and one of " + String.join(", ", levels);
  }

  @Override
  public List<String> canonical(List<String> words) {
    return words.size() == 2
        ? List.of(words.getFirst(), words.getLast().toLowerCase(Locale.ROOT))
        : words;
  }
}
