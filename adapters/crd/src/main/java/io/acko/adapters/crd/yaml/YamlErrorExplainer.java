package io.acko.adapters.crd.yaml;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * Formats a YAML syntax error as one line that starts with file, line and column.
 *
 * <p>The parser reports where it stopped. For an unclosed quote or bracket and for a missing colon
 * the mistake is above that position, so the message points there instead.
 */
final class YamlErrorExplainer {
  static final String UNRENDERED_TEMPLATE =
      "found {{ }}, so this is a template and not yet YAML; render it first, as in: helm template CHART | acko validate -";

  private static final Pattern UNQUOTED_PLACEHOLDER = Pattern.compile("[^\"'#{]*\\{\\{.*}}");

  private YamlErrorExplainer() {}

  /** Formats a problem with a node that the parser has accepted. */
  static String message(String file, Node node, String problem) {
    return Position.of(node.getStartMark())
        .orElse(new Position(0, 0))
        .format(file, problem.replaceAll("[\\p{Cntrl}\\v]", " "));
  }

  static String message(String file, String text, MarkedYamlEngineException error) {
    String problem = error.getProblem();
    Position stopped = Position.of(error.getProblemMark()).orElse(new Position(0, 0));
    Position context = Position.of(error.getContextMark()).orElse(stopped);
    SortedMap<Integer, String> lines =
        lines(text, List.of(context.line(), stopped.line() - 1, stopped.line()));
    for (Map.Entry<Integer, String> line : lines.entrySet()) {
      if (UNQUOTED_PLACEHOLDER.matcher(line.getValue()).lookingAt()) {
        return new Position(line.getKey(), line.getValue().indexOf("{{"))
            .format(file, UNRENDERED_TEMPLATE);
      }
    }
    if (problem.contains("(TAB)") || stopped.characterIn(lines) == '\t') {
      return stopped.format(file, "found a tab; indent YAML with spaces");
    }
    if (problem.matches("found unexpected (end of stream|document separator)")) {
      return context.format(
          file, "unclosed quote; add " + context.characterIn(lines) + " after the string");
    }
    if (problem.startsWith("expected ',' or")) {
      char open = context.characterIn(lines);
      return context.format(
          file,
          "unclosed %s or missing comma; add %s after the last item"
              .formatted(open, open == '[' ? ']' : '}'));
    }
    if (problem.contains("could not find expected ':'")) {
      return context.format(file, "missing ': ' after a key; use 'key: value'");
    }
    String hint =
        problem.contains("mapping values are not allowed")
            ? "check the indentation, look for a missing ': ' in the line above, or quote the value"
            : "check the keys, indentation and quotes in this line and above";
    return stopped.format(
        file, "invalid YAML: " + problem.replaceAll("[\\p{Cntrl}\\v]", " ") + "; " + hint);
  }

  /** Formats the error for a character that YAML forbids; the parser gives only its offset. */
  static String message(String file, String text, ReaderException error) {
    String before = text.substring(0, text.offsetByCodePoints(0, error.getPosition()));
    int line = (int) before.chars().filter(character -> character == '\n').count();
    return new Position(line, before.length() - before.lastIndexOf('\n') - 1)
        .format(
            file,
            "character U+%04X is not allowed in YAML; remove it%s"
                .formatted(
                    error.getCodePoint(),
                    error.getCodePoint() == 0 ? ", or save the file as UTF-8" : ""));
  }

  /** Returns some lines by their number. All lines of a large file may not fit into the heap. */
  private static SortedMap<Integer, String> lines(String text, List<Integer> numbers) {
    SortedMap<Integer, String> found = new TreeMap<>();
    Iterator<String> lines = text.lines().iterator();
    int last = Collections.max(numbers);
    for (int number = 0; number <= last && lines.hasNext(); number++) {
      String line = lines.next();
      if (numbers.contains(number)) {
        found.put(number, line.replace("\uFEFF", ""));
      }
    }
    return found;
  }

  /** Line and column count from zero. */
  private record Position(int line, int column) {
    static Optional<Position> of(Optional<Mark> mark) {
      return mark.map(at -> new Position(at.getLine(), at.getColumn()));
    }

    /** Returns a space if the position is beyond the end of the line or the text. */
    char characterIn(Map<Integer, String> lines) {
      String text = lines.getOrDefault(line, "");
      return column < text.length() ? text.charAt(column) : ' ';
    }

    String format(String file, String message) {
      return file + ":" + (line + 1) + ":" + (column + 1) + ": " + message;
    }
  }
}
