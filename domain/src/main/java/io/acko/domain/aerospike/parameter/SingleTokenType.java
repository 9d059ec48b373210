package io.acko.domain.aerospike.parameter;

import java.util.List;
import java.util.Optional;

/** A type whose values are one token. */
sealed interface SingleTokenType extends ValueType
    permits ValueType.Bool,
        ValueType.Int,
        ValueType.Seconds,
        EnumValueType,
        HexValueType,
        StringValueType {

  /** Returns why the token is invalid; empty if it is valid. */
  Optional<String> validateToken(String word);

  @Override
  default Optional<String> validate(List<String> words) {
    return switch (words.size()) {
      case 0 -> Optional.of("must have a value specified");
      case 1 -> validateToken(words.getFirst());
      default -> Optional.of("must be one word, not '" + String.join(" ", words) + "'");
    };
  }
}
