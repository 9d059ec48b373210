package io.acko.domain.aerospike.parameter;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The type of a parameter value. Error texts follow the server's error texts (server 8.1.2). */
public sealed interface ValueType
    permits SingleTokenType, HostPortValueType, LogLevelValueType, DevicePathValueType {

  /** Returns why the tokens are invalid, without the parameter name; empty if they are valid. */
  Optional<String> validate(List<String> words);

  /**
   * Returns whether the value obviously misspells one of the names that this type allows. Such a
   * value is an error even for a server that is newer than the parameter table.
   */
  default boolean isObviousMisspelling(List<String> words) {
    return false;
  }

  /**
   * Returns the advice for a user who has written an invalid value, such as "use true or false".
   */
  String fix();

  /** Like {@link #fix()}, but the advice may depend on the tokens that the user has written. */
  default String fix(List<String> words) {
    return fix();
  }

  /** Returns the tokens in the canonical form used for {@code set-config} and for comparisons. */
  default List<String> canonical(List<String> words) {
    return words;
  }

  /** True or false, case-insensitive. */
  record Bool() implements SingleTokenType {
    /** Matches ASCII only; {@code equalsIgnoreCase} would also accept some non-ASCII letters. */
    private static final Pattern WORDS = Pattern.compile("(?i)true|false");

    @Override
    public Optional<String> validateToken(String word) {
      return WORDS.matcher(word).matches()
          ? Optional.empty()
          : Optional.of("must be true or false, not " + word);
    }

    @Override
    public String fix() {
      return "use true or false";
    }

    @Override
    public List<String> canonical(List<String> words) {
      return words.stream().map(word -> word.toLowerCase(Locale.ROOT)).toList();
    }
  }

  /** An integer with an optional size unit. */
  record Int(NumberRange bounds, boolean powerOfTwo) implements SingleTokenType {
    private static final Pattern KUBERNETES_QUANTITY = Pattern.compile("[0-9]{1,40}[KMGTP]i");

    @Override
    public Optional<String> validateToken(String word) {
      return bounds
          .read(word, ConfNumberParser::size)
          .map(number -> bounds.validate(number, word).or(() -> notPowerOfTwo(number, word)))
          .orElse(Optional.of("must be an unsigned number, not " + word));
    }

    /** Suggests the Aerospike spelling of a Kubernetes quantity such as {@code 4Gi}. */
    @Override
    public String fix(List<String> words) {
      String word = words.size() == 1 ? words.getFirst() : "";
      return KUBERNETES_QUANTITY.matcher(word).matches()
          ? "use "
              + word.substring(0, word.length() - 1)
              + ", which in Aerospike means the same as "
              + word
          : fix();
    }

    private Optional<String> notPowerOfTwo(BigInteger number, String word) {
      return powerOfTwo && number.bitCount() != 1
          ? Optional.of("must be an exact power of 2, not " + word)
          : Optional.empty();
    }

    @Override
    public String fix() {
      return "use " + (powerOfTwo ? "a power of 2 " : "an integer ") + bounds.written();
    }

    @Override
    public List<String> canonical(List<String> words) {
      return bounds.plain(words, ConfNumberParser::size);
    }
  }

  /** A duration in seconds, with an optional time unit. */
  record Seconds(NumberRange bounds) implements SingleTokenType {
    @Override
    public Optional<String> validateToken(String word) {
      return bounds
          .read(word, ConfNumberParser::seconds)
          .map(number -> bounds.validate(number, word))
          .orElse(
              Optional.of(
                  "must be an unsigned number with time unit (s, m, h, or d), not " + word));
    }

    @Override
    public String fix() {
      return "use a number of seconds " + bounds.written() + ", or a value with a unit such as 30d";
    }

    @Override
    public List<String> canonical(List<String> words) {
      return bounds.plain(words, ConfNumberParser::seconds);
    }
  }
}
