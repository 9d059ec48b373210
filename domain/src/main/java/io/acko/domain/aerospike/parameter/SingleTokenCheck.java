package io.acko.domain.aerospike.parameter;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Checks that a value is a single token before the token itself is validated. */
final class SingleTokenCheck {
  private SingleTokenCheck() {}

  static Optional<String> validate(List<String> words, Function<String, Optional<String>> check) {
    return switch (words.size()) {
      case 0 -> Optional.of("must have a value specified");
      case 1 -> check.apply(words.getFirst());
      default -> Optional.of("must be one word, not '" + String.join(" ", words) + "'");
    };
  }
}
