package io.acko.domain.pod.migration;

import io.acko.domain.aerospike.info.InfoFields;
import java.util.Optional;
import java.util.regex.Pattern;

/** The forms of the numbers in responses and files. */
final class Numerals {
  /** At most twelve digits, so that no sum overflows, and no leading zero. */
  static final String DECIMAL = "(0|[1-9][0-9]{0,11})";

  /** A cluster key. A server without a cluster has the key 0. */
  static final String HEX = "([0-9A-F]+)";

  private static final Pattern DECIMAL_PATTERN = Pattern.compile(DECIMAL);
  private static final Pattern HEX_PATTERN = Pattern.compile(HEX);

  private Numerals() {}

  static Optional<Long> decimal(String text) {
    return Optional.of(text).filter(DECIMAL_PATTERN.asMatchPredicate()).map(Long::valueOf);
  }

  static Optional<Long> decimal(InfoFields fields, String key) {
    return fields.text(key).known().flatMap(Numerals::decimal);
  }

  static boolean isHex(String text) {
    return HEX_PATTERN.matcher(text).matches();
  }
}
