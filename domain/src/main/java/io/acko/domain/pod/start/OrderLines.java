package io.acko.domain.pod.start;

import io.acko.domain.pod.witness.UnwatchedMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The text form of a {@link StartOrder}. The agent prints it, and the supervisor passes it on to
 * the later runs of the agent. It never outlives a container, so each release may change it.
 *
 * <pre>
 * start
 * PATH OF THE CONFIGURATION
 * FILL MINIMUM IS_RAISED NAMESPACE=FACTOR...
 * lock PATH, for each file to lock
 * mark BLOCK PATH, for each place of the mark of an unwatched server
 * </pre>
 */
public final class OrderLines {
  /** The first line of {@link StartOrder.StartServer}. */
  public static final String START = "start";

  /** The only line of {@link StartOrder.EndContainer}. */
  public static final String END = "end";

  /** The first word of a line with a file to lock. */
  public static final String LOCK = "lock";

  /** The first word of a line with an {@link UnwatchedMark}. */
  public static final String MARK = "mark";

  private static final Pattern LOCK_LINE = Pattern.compile(LOCK + " (.+)");
  private static final Pattern MARK_LINE = Pattern.compile(MARK + " ([0-9]{1,9}) (.+)");
  private static final String NO_MINIMUM = "-";
  private static final String SETTINGS = "\\S+ (-|[0-9]{1,9}) (true|false)( \\S+=\\S+)*";

  private OrderLines() {}

  public static List<String> of(StartOrder order) {
    return switch (order) {
      case StartOrder.EndContainer _ -> List.of(END);
      case StartOrder.StartServer start ->
          Stream.of(
                  Stream.of(START, start.confFile(), settingsOf(start)),
                  start.filesToLock().stream().map(path -> LOCK + " " + path),
                  start.marks().stream().map(one -> MARK + " " + one.block() + " " + one.path()))
              .flatMap(lines -> lines)
              .toList();
    };
  }

  private static String settingsOf(StartOrder.StartServer start) {
    List<String> words = new ArrayList<>();
    words.add(start.fill().name());
    words.add(start.settings().minimum().map(String::valueOf).orElse(NO_MINIMUM));
    words.add(String.valueOf(start.settings().isRaised()));
    start.settings().factors().forEach((name, factor) -> words.add(name + "=" + factor));
    return String.join(" ", words);
  }

  /** Returns empty unless the lines are those of an order to start a server. */
  public static Optional<StartOrder.StartServer> parse(List<String> lines) {
    if (lines.size() < 3 || !lines.getFirst().equals(START) || !lines.get(2).matches(SETTINGS)) {
      return Optional.empty();
    }
    List<String> rest = lines.subList(3, lines.size());
    List<String> locks = matches(rest, LOCK_LINE).map(line -> line.group(1)).toList();
    List<UnwatchedMark> marks =
        matches(rest, MARK_LINE)
            .map(line -> new UnwatchedMark(line.group(2), Long.parseLong(line.group(1))))
            .toList();
    List<String> words = List.of(lines.get(2).split(" ", -1));
    return Stream.of(StartOrder.Fill.values())
        .filter(fill -> fill.name().equals(words.getFirst()))
        .findFirst()
        .map(
            fill ->
                new StartOrder.StartServer(lines.get(1), locks, marks, settingsIn(words), fill));
  }

  private static Stream<Matcher> matches(List<String> lines, Pattern form) {
    return lines.stream().map(form::matcher).filter(Matcher::matches);
  }

  private static ClusterSettings settingsIn(List<String> words) {
    SortedMap<String, String> factors = new TreeMap<>();
    for (String word : words.subList(3, words.size())) {
      int separator = word.lastIndexOf('=');
      factors.put(word.substring(0, separator), word.substring(separator + 1));
    }
    return new ClusterSettings(
        factors,
        Optional.of(words.get(1)).filter(word -> !word.equals(NO_MINIMUM)).map(Integer::valueOf),
        Boolean.parseBoolean(words.get(2)));
  }
}
