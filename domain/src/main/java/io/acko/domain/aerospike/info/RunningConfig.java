package io.acko.domain.aerospike.info;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The configuration that a running server reports.
 *
 * @param sections the values of each section, by path: {@code service}, {@code network}, {@code
 *     namespace/NAME} or {@code namespace/NAME/SET}. A section that the server did not report has
 *     no entry
 */
public record RunningConfig(SortedMap<String, InfoFields> sections) {
  public static final String SERVICE = "service";
  public static final String NETWORK = "network";

  public RunningConfig {
    sections = ImmutableSortedMap.copyOf(sections);
  }

  /** Returns the path of a namespace. */
  public static String namespace(String name) {
    return "namespace/" + name;
  }

  /** Returns a value as the server prints it; empty if it is unknown. */
  public Optional<String> text(String section, String key) {
    return Optional.ofNullable(sections.get(section)).flatMap(fields -> fields.text(key).known());
  }

  /** Returns a limit; 0 if it is disabled or unknown. */
  public long limit(String section, String key) {
    return Optional.ofNullable(sections.get(section))
        .flatMap(fields -> fields.count(key).known())
        .orElse(0L);
  }

  /** Returns whether a parameter is known to have this value. */
  public boolean has(String section, String key, String value) {
    return text(section, key).equals(Optional.of(value));
  }
}
