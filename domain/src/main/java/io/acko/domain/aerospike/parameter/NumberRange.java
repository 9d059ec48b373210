package io.acko.domain.aerospike.parameter;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * An inclusive range of numbers. If the minimum is -1, then -1 is allowed as a special value. Other
 * negative numbers are never allowed.
 *
 * @param written the range as messages show it, such as "from 1 to 256" or "of at least 64M"
 */
public record NumberRange(BigInteger min, BigInteger max, String written) {
  private static final BigInteger UNSIGNED_64 = BigInteger.TWO.pow(64).subtract(BigInteger.ONE);
  private static final BigInteger SPECIAL = BigInteger.ONE.negate();

  /** Parses {@code 1..256}, {@code 64M..} or {@code -1..100}. */
  static NumberRange parse(String text) {
    int dots = text.indexOf("..");
    String least = text.substring(0, dots);
    String most = text.substring(dots + 2);
    return new NumberRange(
        least.equals("-1") ? SPECIAL : ConfNumberParser.size(least).orElseThrow(),
        most.isEmpty() ? UNSIGNED_64 : ConfNumberParser.size(most).orElseThrow(),
        most.isEmpty() ? "of at least " + least : "from " + least + " to " + most);
  }

  Optional<BigInteger> read(String word, Function<String, Optional<BigInteger>> reading) {
    return word.equals("-1") && min.equals(SPECIAL) ? Optional.of(SPECIAL) : reading.apply(word);
  }

  Optional<String> validate(BigInteger number, String word) {
    if (number.compareTo(min) >= 0 && number.compareTo(max) <= 0) {
      return Optional.empty();
    }
    return Optional.of(
        min.signum() == 0
            ? "must be <= " + max + ", not " + word
            : "must be >= " + min + " and <= " + max + ", not " + word);
  }

  /** Rewrites each number without its unit, such as 1K as 1024. Other words stay unchanged. */
  List<String> plain(List<String> words, Function<String, Optional<BigInteger>> reading) {
    return words.stream()
        .map(word -> read(word, reading).map(BigInteger::toString).orElse(word))
        .toList();
  }
}
