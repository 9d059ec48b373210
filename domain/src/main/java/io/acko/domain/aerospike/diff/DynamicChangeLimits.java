package io.acko.domain.aerospike.diff;

import java.util.List;
import java.util.Optional;

/**
 * Values that are valid in {@code aerospike.conf} but that {@code set-config} rejects (server
 * 8.1.2).
 */
final class DynamicChangeLimits {
  /** The name prefix of the parameters that enable benchmark histograms. */
  static final String BENCHMARKS = "enable-benchmarks-";

  private DynamicChangeLimits() {}

  /** Returns why the new value cannot be set dynamically; empty if it can. */
  static Optional<String> of(
      String name, Optional<String> newValue, FlattenedConfig before, FlattenedConfig after) {
    return switch (name) {
      case "transaction-retry-ms" ->
          newValue.filter("0"::equals).map(_ -> "the value 0 is accepted only at startup");
      case "microsecond-histograms" ->
          staysOn(before, after)
              ? Optional.of("it cannot be changed dynamically while a benchmark is enabled")
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  /**
   * Returns whether a benchmark is enabled both before and after the change. The server changes the
   * unit of its histograms only while all benchmarks are off. If a benchmark stays on, the unit
   * cannot be changed with any order of commands.
   */
  private static boolean staysOn(FlattenedConfig before, FlattenedConfig after) {
    Optional<String> on = Optional.of(String.valueOf(true));
    List<ParameterKey> benchmarks =
        before.values().keySet().stream().filter(key -> key.name().startsWith(BENCHMARKS)).toList();
    return benchmarks.stream()
        .anyMatch(key -> before.value(key).equals(on) && after.value(key).equals(on));
  }
}
