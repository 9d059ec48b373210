package io.acko.adapters.ui.text;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Writes text for a terminal of a fixed width. Long texts wrap with a hanging indent. */
public final class TextWriter {
  private static final int MIN_WIDTH = 24;
  private static final int LABEL_WIDTH = 9;

  /**
   * Matches text that must stay on one line: a word, or a kubectl or acko command that follows a
   * colon.
   */
  private static final Pattern UNBREAKABLE =
      Pattern.compile("(?<=: )(?:kubectl|acko) .*?(?:[;.,](?= )|$)|\\S+");

  private final PrintWriter out;
  private final int width;
  private final UnaryOperator<String> filter;

  public TextWriter(PrintWriter out, int width) {
    this(out, width, UnaryOperator.identity());
  }

  /** Creates a writer that applies {@code filter} to each text before wrapping it. */
  public TextWriter(PrintWriter out, int width, UnaryOperator<String> filter) {
    this.filter = filter;
    this.out = TerminalWriter.of(out);
    this.width = width;
  }

  /** Prints a line without wrapping. */
  public void line(String text) {
    out.println(text.stripTrailing());
  }

  public void blank() {
    out.println();
  }

  /** Prints an indented label and a wrapped text, aligned with the other entries. */
  public void entry(String label, String text) {
    item("  " + pad(label, LABEL_WIDTH) + " ", text);
  }

  /** Prints a shell command like an {@link #entry}, but on one line, so that it can be copied. */
  public void command(String command) {
    line("  " + pad("command", LABEL_WIDTH) + " " + filter.apply(command).replaceAll("\\s+", " "));
  }

  /** Prints a name and what it is, followed by a blank line. */
  public void title(String name, String kind) {
    line(name);
    line("  " + kind);
    blank();
  }

  /** Prints a blank line and a heading. */
  public void section(String heading) {
    blank();
    line(heading);
  }

  /** Prints an indented, wrapped text. */
  public void text(String indent, String text) {
    for (String line : wrap(filter.apply(text), Math.max(MIN_WIDTH, width - indent.length()))) {
      line(indent + line);
    }
  }

  /** Prints a wrapped text with a marker before its first line. */
  public void item(String mark, String text) {
    List<String> lines = wrap(filter.apply(text), Math.max(MIN_WIDTH, width - mark.length()));
    for (int i = 0; i < lines.size(); i++) {
      line((i == 0 ? mark : " ".repeat(mark.length())) + lines.get(i));
    }
  }

  /** Prints aligned columns. The last column wraps. */
  public void table(String indent, List<List<String>> rows) {
    int columns = rows.stream().mapToInt(List::size).max().orElse(0);
    int[] widths = new int[columns];
    for (List<String> row : rows) {
      for (int i = 0; i < row.size(); i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    for (List<String> row : rows) {
      StringBuilder head = new StringBuilder(indent);
      for (int i = 0; i < row.size() - 1; i++) {
        head.append(pad(row.get(i), widths[i])).append("  ");
      }
      item(head.toString(), row.isEmpty() ? "" : row.getLast());
    }
  }

  public void flush() {
    out.flush();
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }

  /**
   * Wraps a text. A command is not split, so that it can be copied. A word or a command longer than
   * {@code width} gets its own line.
   */
  public static List<String> wrap(String text, int width) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    String spaced = text.strip().replaceAll("\\s+", " ");
    for (String word : UNBREAKABLE.matcher(spaced).results().map(MatchResult::group).toList()) {
      if (!line.isEmpty() && line.length() + 1 + word.length() > width) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return lines;
  }
}
