package io.acko.domain.aerospike.parameter;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A single token of limited length, such as a name, a path or an address. */
record StringValueType(String description, int minLength, int maxLength)
    implements SingleTokenType {
  @Override
  public Optional<String> validateToken(String word) {
    int bytes = word.getBytes(StandardCharsets.UTF_8).length;
    return bytes >= minLength && bytes <= maxLength
        ? Optional.empty()
        : Optional.of(
            "has %d characters, but must have %d to %d: %s"
                .formatted(bytes, minLength, maxLength, word));
  }

  @Override
  public String fix() {
    return "use one " + description + " without spaces, of at most " + maxLength + " characters";
  }
}
