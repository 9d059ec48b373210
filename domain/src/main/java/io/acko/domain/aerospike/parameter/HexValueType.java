package io.acko.domain.aerospike.parameter;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** A 64-bit hexadecimal number. */
record HexValueType() implements SingleTokenType {
  @Override
  public Optional<String> validateToken(String word) {
    return word.matches("(0[xX])?[0-9a-fA-F]{1,16}") && !word.matches("(0[xX])?0+")
        ? Optional.empty()
        : Optional.of("must be a non-zero 64-bit hex number, not " + word);
  }

  @Override
  public String fix() {
    return "use 1 to 16 hex digits";
  }

  @Override
  public List<String> canonical(List<String> words) {
    Function<String, String> bare = word -> word.replaceFirst("^(0[xX])?0*", "");
    return words.stream().map(bare.andThen(word -> word.toUpperCase(Locale.ROOT))).toList();
  }
}
