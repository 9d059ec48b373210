package io.acko.domain.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A {@code .sh} resource of the domain. It marks each value that comes from Java with a
 * placeholder, such as {@code __TIMEOUT_SECONDS__}.
 */
public final class ShellScript {
  /**
   * Matches a placeholder. A placeholder is also a valid name in the shell, so that editors can
   * parse the file.
   */
  private static final Pattern PLACEHOLDER = Pattern.compile("__([A-Z0-9]+(?:_[A-Z0-9]+)*)__");

  /** Defines the bash function {@code info}, with which every script sends its info commands. */
  public static final String INFO_FUNCTION = load(ShellScript.class, "info.sh").render();

  /**
   * Defines the bash function {@code lock_data_file}, which the supervisor calls before it lets a
   * server use a data file.
   */
  static final String LOCK_FUNCTION = load(ShellScript.class, "lock.sh").render().stripTrailing();

  private final String name;
  private final String text;

  private ShellScript(String name, String text) {
    this.name = name;
    this.text = text;
  }

  /**
   * Reads a resource in the package of {@code owner}. Call it only to initialize a constant, so
   * that each file is read once.
   */
  public static ShellScript load(Class<?> owner, String name) {
    try (InputStream file = owner.getResourceAsStream(name)) {
      Objects.requireNonNull(file, name + " is not on the class path");
      return new ShellScript(name, new String(file.readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the text of a script without placeholders. */
  public String render() {
    return render(Map.of());
  }

  /**
   * Returns the text with each placeholder replaced. The values are not quoted, so they must never
   * come from a user.
   *
   * @param values exactly one value for each placeholder. The key is the placeholder's name without
   *     the outer underscores
   */
  public String render(Map<String, ?> values) {
    Set<String> placeholders =
        PLACEHOLDER
            .matcher(text)
            .results()
            .map(match -> match.group(1))
            .collect(Collectors.toCollection(TreeSet::new));
    if (!placeholders.equals(values.keySet())) {
      throw new IllegalArgumentException(
          "%s has the placeholders %s, but got values for %s"
              .formatted(name, placeholders, new TreeSet<>(values.keySet())));
    }
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(match -> Matcher.quoteReplacement(String.valueOf(values.get(match.group(1)))));
  }
}
