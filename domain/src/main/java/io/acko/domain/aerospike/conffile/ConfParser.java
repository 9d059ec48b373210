package io.acko.domain.aerospike.conffile;

import io.acko.domain.failure.Reading;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Parses {@code aerospike.conf} as the server does (server 8.1.2): line by line, with LF or CRLF,
 * {@code #} comments, and the opening brace on the line of the block's name.
 */
public final class ConfParser {
  private static final Pattern LINE_END = Pattern.compile("\r?\n");
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  /** Protects the code that walks the tree recursively. The server accepts fewer than 8 levels. */
  private static final int MAX_DEPTH = 64;

  private final Deque<Open> open = new ArrayDeque<>();

  private ConfParser() {
    open.push(new Open("", List.of(), new ArrayList<>()));
  }

  private record Open(String name, List<String> label, List<ConfItem> items) {}

  /** Returns the syntax tree, or the first syntax error. */
  public static Reading<ConfFile> parse(String text) {
    ConfParser parser = new ConfParser();
    int number = 0;
    for (String line : LINE_END.split(text, -1)) {
      number++;
      String why = parser.read(line);
      if (!why.isEmpty()) {
        return new Reading.Unknown<>("line " + number + ": " + why);
      }
    }
    return parser.open.size() == 1
        ? new Reading.Known<>(new ConfFile(parser.open.element().items()))
        : new Reading.Unknown<>("line " + number + ": parsing - final context missing '}'?");
  }

  /** Parses one line and returns its error, or the empty string. */
  private String read(String line) {
    int comment = line.indexOf('#');
    String bare = (comment < 0 ? line : line.substring(0, comment)).strip();
    if (bare.isEmpty()) {
      return "";
    }
    if (bare.equals("}")) {
      return close();
    }
    boolean opens = bare.endsWith("{");
    String[] words = BLANKS.split((opens ? bare.substring(0, bare.length() - 1) : bare).strip());
    List<String> rest = List.of(words).subList(1, words.length);
    if (!ConfTokens.isToken(words[0]) || !rest.stream().allMatch(ConfTokens::isToken)) {
      return "unknown config parameter name '" + BLANKS.split(bare, 2)[0] + "'";
    }
    List<String> values = rest.subList(0, Math.min(rest.size(), ConfTokens.MAX_VALUES));
    if (opens && open.size() > MAX_DEPTH) {
      return "sections are nested more than " + MAX_DEPTH + " levels deep, so a '}' may be missing";
    }
    if (opens) {
      open.push(new Open(words[0], values, new ArrayList<>()));
    } else {
      open.element().items().add(new ConfSetting(words[0], values));
    }
    return "";
  }

  private String close() {
    if (open.size() == 1) {
      return "unknown config parameter name '}'";
    }
    Open ended = open.pop();
    open.element().items().add(new ConfBlock(ended.name(), ended.label(), ended.items()));
    return "";
  }
}
