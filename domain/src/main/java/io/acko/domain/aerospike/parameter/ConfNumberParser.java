package io.acko.domain.aerospike.parameter;

import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses the numbers of {@code aerospike.conf}: digits with an optional unit letter, and no sign,
 * fraction or exponent.
 */
public final class ConfNumberParser {
  private static final String SIZES = "kmgtp";
  private static final String TIMES = "smhd";
  private static final long[] SECONDS = {1, 60, 3600, 86_400};

  private static final Pattern DIGITS = Pattern.compile("[0-9]{1,40}");

  private ConfNumberParser() {}

  /** Parses a size such as {@code 512M}; {@code K M G T P} are powers of 1024. */
  public static Optional<BigInteger> size(String text) {
    int letter = letter(text, SIZES);
    return digits(text, letter).map(number -> number.shiftLeft(10 * (letter + 1)));
  }

  /** Parses a duration such as {@code 30d} into seconds; the units are {@code s m h d}. */
  public static Optional<BigInteger> seconds(String text) {
    int letter = letter(text, TIMES);
    return digits(text, letter)
        .map(number -> number.multiply(BigInteger.valueOf(letter < 0 ? 1 : SECONDS[letter])));
  }

  /** Returns the position in {@code letters} of the text's unit letter; -1 if it has none. */
  private static int letter(String text, String letters) {
    if (text.isEmpty()) {
      return -1;
    }
    char last = text.charAt(text.length() - 1);
    // Some non-ASCII letters have an ASCII lowercase form, such as the Kelvin sign.
    return last < 128 ? letters.indexOf(Character.toLowerCase(last)) : -1;
  }

  private static Optional<BigInteger> digits(String text, int letter) {
    String digits = letter < 0 ? text : text.substring(0, text.length() - 1);
    return DIGITS.matcher(digits).matches()
        ? Optional.of(new BigInteger(digits))
        : Optional.empty();
  }
}
