package io.acko.domain.aerospike.parameter;

import java.util.List;
import java.util.Optional;

/** One of a fixed set of values, such as a mode or a policy. */
public record EnumValueType(List<String> values) implements SingleTokenType {
  public EnumValueType {
    values = List.copyOf(values);
  }

  @Override
  public Optional<String> validateToken(String word) {
    return values.contains(word)
        ? Optional.empty()
        : Optional.of("has unknown value '" + word + "'");
  }

  @Override
  public boolean isObviousMisspelling(List<String> words) {
    return words.size() == 1 && NameSuggestions.isObviousMisspelling(words.getFirst(), values);
  }

  @Override
  public String fix() {
    return "use one of " + String.join(", ", values);
  }
}
