package io.acko.adapters.simulation.aerospike.info;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A recorded statistics response with placeholders for the values that change. */
final class StatisticsTemplate {
  /** The constant text before each placeholder, and finally the text after the last placeholder. */
  private final List<String> fixed = new ArrayList<>();

  /** The name of the statistic for each placeholder, in order. */
  private final List<String> live = new ArrayList<>();

  /** Loads a template from a class path resource. */
  static StatisticsTemplate measured(String resource, Set<String> liveKeys) {
    return new StatisticsTemplate(lines(resource), liveKeys);
  }

  StatisticsTemplate(List<String> lines, Set<String> liveKeys) {
    StringBuilder text = new StringBuilder();
    for (String line : lines) {
      String key = line.substring(0, line.indexOf('='));
      text.append(fixed.isEmpty() && text.isEmpty() ? "" : ";");
      if (liveKeys.contains(key)) {
        fixed.add(text.append(key).append('=').toString());
        live.add(key);
        text.setLength(0);
      } else {
        text.append(line);
      }
    }
    fixed.add(text.toString());
  }

  /** Fills in the values and appends {@code rest}. */
  String with(Map<String, String> values, String... rest) {
    List<String> parts = new ArrayList<>(2 * fixed.size() + rest.length);
    for (int i = 0; i < live.size(); i++) {
      parts.add(fixed.get(i));
      parts.add(values.get(live.get(i)));
    }
    parts.add(fixed.getLast());
    Collections.addAll(parts, rest);
    return String.join("", parts);
  }

  static List<String> lines(String resource) {
    try (InputStream in = StatisticsTemplate.class.getResourceAsStream(resource)) {
      byte[] bytes = Objects.requireNonNull(in, resource).readAllBytes();
      return new String(bytes, UTF_8).lines().toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
