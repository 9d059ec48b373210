package io.acko.adapters.simulation.server.info;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A measured list of {@code key=value} in its order, of which some values are live.
 *
 * <p>Statistics are asked for all the time, so what never changes is put together once.
 */
final class Template {
  /** For a value, about. */
  private static final int ROOM = 12;

  private final List<String> fixed = new ArrayList<>();
  private final List<String> live = new ArrayList<>();
  private final int length;

  /** The lines of a resource beside this class. */
  static Template measured(String resource, Set<String> liveKeys) {
    return new Template(lines(resource), liveKeys);
  }

  Template(List<String> lines, Set<String> liveKeys) {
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
    length = fixed.stream().mapToInt(String::length).sum() + ROOM * live.size();
  }

  /** The whole with these values, and more behind it. */
  String with(Map<String, String> values, String... rest) {
    int more = Arrays.stream(rest).mapToInt(String::length).sum();
    StringBuilder text = new StringBuilder(length + more);
    for (int i = 0; i < live.size(); i++) {
      text.append(fixed.get(i)).append(values.get(live.get(i)));
    }
    text.append(fixed.getLast());
    for (String part : rest) {
      text.append(part);
    }
    return text.toString();
  }

  static List<String> lines(String resource) {
    try (InputStream in = Template.class.getResourceAsStream(resource)) {
      byte[] bytes = Objects.requireNonNull(in, resource).readAllBytes();
      return new String(bytes, UTF_8).lines().toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
