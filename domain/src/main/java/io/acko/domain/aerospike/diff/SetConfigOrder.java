package io.acko.domain.aerospike.diff;

import java.math.BigInteger;
import java.util.Optional;

/**
 * Orders {@code set-config} commands that depend on each other. The server rejects a default-ttl
 * while nsup-period is 0. It also rejects a connect-timeout-ms above interval x timeout / 3 (server
 * 8.1.2).
 */
public enum SetConfigOrder {
  /** The command relaxes a constraint for later commands. */
  FIRST,
  /** Raises the heartbeat interval or timeout, which allows a higher connect-timeout-ms. */
  EARLY,
  ANY,
  /**
   * Lowers the heartbeat interval or timeout. If the other value is raised, that must happen first,
   * so that their product is never too small.
   */
  LATE,
  /** The command tightens a constraint, so it must follow the other commands. */
  LAST;

  /** Returns the place of a parameter's change. An absent value stands for the default. */
  public static SetConfigOrder of(
      String parameter, Optional<String> before, Optional<String> after) {
    return switch (parameter) {
      case "nsup-period" -> grows(before, after, "0") ? FIRST : LAST;
      case "allow-ttl-without-nsup" -> after.equals(Optional.of("true")) ? FIRST : LAST;
      case "connect-timeout-ms" -> grows(before, after, "500") ? LAST : FIRST;
      case "interval" -> grows(before, after, "150") ? EARLY : LATE;
      case "timeout" -> grows(before, after, "10") ? EARLY : LATE;
      // The histogram unit can be changed only while no benchmark is enabled.
      case String benchmark when benchmark.startsWith(DynamicChangeLimits.BENCHMARKS) ->
          after.equals(Optional.of("true")) ? LAST : FIRST;
      default -> ANY;
    };
  }

  /** Returns whether the value increases. {@code absent} is the default of an unset value. */
  private static boolean grows(Optional<String> before, Optional<String> after, String absent) {
    return number(after.orElse(absent)).compareTo(number(before.orElse(absent))) > 0;
  }

  private static BigInteger number(String text) {
    return text.matches("\\d+") ? new BigInteger(text) : BigInteger.ZERO;
  }
}
