package io.acko.domain.json;

import java.math.BigDecimal;
import java.util.Optional;

/** A JSON number. 1e6, 1000000 and 1000000.0 are equal. */
public record JsonNumber(BigDecimal number) implements JsonValue {
  /**
   * The largest exponent that is written out as digits. It exceeds the exponent of any double.
   * Without a limit, printing 1e999999999 would exhaust the heap.
   */
  private static final int MAX_PLAIN_SCALE = 400;

  /** The maximum number of digits of an int. */
  private static final int MAX_INT_DIGITS = 10;

  public JsonNumber {
    number = number.signum() == 0 ? BigDecimal.ZERO : number.stripTrailingZeros();
  }

  /** Returns the value if it is an integer that fits an int. */
  Optional<Integer> asInt() {
    // Trailing zeros are stripped, so an integer never has a positive scale.
    boolean whole =
        number.scale() <= 0 && (long) number.precision() - number.scale() <= MAX_INT_DIGITS;
    return whole && number.longValue() == number.intValue()
        ? Optional.of(number.intValue())
        : Optional.empty();
  }

  /**
   * Returns the number without an exponent, as {@code aerospike.conf} requires. An extreme value
   * keeps its exponent and then fails validation.
   */
  public String plain() {
    return Math.abs((long) number.scale()) <= MAX_PLAIN_SCALE
        ? number.toPlainString()
        : number.toString();
  }
}
