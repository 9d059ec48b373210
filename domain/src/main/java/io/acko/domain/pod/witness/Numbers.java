package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.InfoFields;
import java.util.stream.Stream;

/** Reads counters from a response, after one check that it has them all. */
final class Numbers {
  private Numbers() {}

  static boolean areIn(InfoFields fields, String... keys) {
    return Stream.of(keys).allMatch(key -> fields.count(key).known().isPresent());
  }

  static long get(InfoFields fields, String key) {
    return fields.count(key).known().orElseThrow();
  }

  /** A number that is too large must not wrap around to the one that a rule expects. */
  static int getInt(InfoFields fields, String key) {
    return Math.clamp(get(fields, key), 0, Integer.MAX_VALUE);
  }
}
