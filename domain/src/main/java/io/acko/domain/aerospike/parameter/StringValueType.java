package io.acko.domain.aerospike.parameter;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A single token of limited length, such as a name, a path or an address. */
public record StringValueType(String what, int shortest, int longest) implements ValueType {
  @Override
  public Optional<String> fault(List<String> words) {
    return SingleTokenCheck.fault(
        words,
        word ->
            bytes(word) >= shortest && bytes(word) <= longest
                ? Optional.empty()
                : Optional.of(
                    "has %d characters, but must have %d to %d: %s"
                        .formatted(bytes(word), shortest, longest, word)));
  }

  @Override
  public String advice() {
    return "use one " + what + " without spaces, of at most " + longest + " characters";
  }

  /** The server measures the length in bytes. */
  private static int bytes(String word) {
    return word.getBytes(StandardCharsets.UTF_8).length;
  }
}
