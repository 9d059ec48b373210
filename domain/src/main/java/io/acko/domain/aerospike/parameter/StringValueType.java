package io.acko.domain.aerospike.parameter;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A single token of limited length, such as a name, a path or an address. */
record StringValueType(String description, int minLength, int maxLength) implements ValueType {
  @Override
  public Optional<String> validate(List<String> words) {
    return SingleTokenCheck.validate(
        words,
        word ->
            bytes(word) >= minLength && bytes(word) <= maxLength
                ? Optional.empty()
                : Optional.of(
                    "has %d characters, but must have %d to %d: %s"
                        .formatted(bytes(word), minLength, maxLength, word)));
  }

  @Override
  public String fix() {
    return "use one " + description + " without spaces, of at most " + maxLength + " characters";
  }

  /** The server measures the length in bytes. */
  private static int bytes(String word) {
    return word.getBytes(StandardCharsets.UTF_8).length;
  }
}
