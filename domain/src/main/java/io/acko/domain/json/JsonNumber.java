package io.acko.domain.json;

import java.math.BigDecimal;
import java.util.Optional;

/** A number; 1e6, 1000000 and 1000000.0 are one value. */
public record JsonNumber(BigDecimal number) implements JsonValue {
  /** More than any number of 64 bits has; 1e999999999 would be a text that fills the memory. */
  private static final int MOST_ZEROS = 400;

  /** Of a number that may fit into 32 bits. */
  private static final int MOST_DIGITS = 10;

  public JsonNumber {
    number = number.signum() == 0 ? BigDecimal.ZERO : number.stripTrailingZeros();
  }

  /** This as a whole number, if it is one that fits. */
  Optional<Integer> small() {
    // Without trailing zeros, what has no decimals has no positive scale.
    boolean whole =
        number.scale() <= 0 && (long) number.precision() - number.scale() <= MOST_DIGITS;
    return whole && number.longValue() == number.intValue()
        ? Optional.of(number.intValue())
        : Optional.empty();
  }

  /**
   * The digits without an exponent, since neither the server nor a person writes one. Only what no
   * document can mean keeps it, and so is refused as a number.
   */
  public String plain() {
    return Math.abs((long) number.scale()) <= MOST_ZEROS
        ? number.toPlainString()
        : number.toString();
  }
}
