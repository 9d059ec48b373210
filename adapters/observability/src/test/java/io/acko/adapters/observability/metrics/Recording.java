package io.acko.adapters.observability.metrics;

import io.acko.domain.Clusters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What Prometheus would have scraped while a cluster of three is at rest and is looked after: the
 * real metrics of real passes, of which a scenario makes some lines say something else. A line that
 * is not there cannot be changed, so no scenario rests on a metric that does not exist.
 */
final class Recording {
  static final Duration EVERY = Duration.ofMinutes(1);

  /** All that any scenario needs, recorded once: what differs is changed in the text. */
  private static final List<String> SCRAPES = record(Duration.ofMinutes(150));

  static final Instant BEGIN = Clusters.NOON.plus(EVERY.multipliedBy(5));

  private final List<String> scrapes;
  private final String target;
  private final List<Edit> edits = new ArrayList<>();
  private boolean honoursLabels = true;
  private ToDoubleFunction<Duration> up = _ -> 1;

  /** Other values for some lines; none where a line is to be missing. */
  private record Edit(Pattern line, ToDoubleFunction<Duration> value) {}

  /** The operator. */
  Recording() {
    this(SCRAPES, "job=acko instance=10.0.0.7:8080");
  }

  private Recording(List<String> scrapes, String target) {
    this.scrapes = scrapes;
    this.target = target;
  }

  /** Another target, with the labels that Prometheus gives it, which says the same each time. */
  static Recording of(String target, String scrape) {
    return new Recording(Collections.nCopies(SCRAPES.size(), scrape), target);
  }

  /** Lines that begin so say this, by the time since the beginning; NaN takes them away. */
  Recording with(String line, ToDoubleFunction<Duration> value) {
    edits.add(new Edit(Pattern.compile(line), value));
    return this;
  }

  Recording with(String line, double value) {
    return with(line, _ -> value);
  }

  /** Prometheus renames labels of which the target has its own. */
  Recording renamingLabels() {
    honoursLabels = false;
    return this;
  }

  /** Whether scrapes succeed. */
  Recording up(ToDoubleFunction<Duration> is) {
    up = is;
    return this;
  }

  /** The scrapes of so long. */
  String lasting(Duration time) {
    StringBuilder all = new StringBuilder();
    for (int i = 0; i <= time.dividedBy(EVERY); i++) {
      Duration since = EVERY.multipliedBy(i);
      int succeeds = (int) up.applyAsDouble(since);
      all.append("@scrape ")
          .append(BEGIN.plus(since).getEpochSecond())
          .append(' ')
          .append(succeeds)
          .append(' ')
          .append(target)
          .append(honoursLabels ? "" : " namespace=acko-system")
          .append('\n');
      if (succeeds == 1) {
        all.append(edited(scrapes.get(i), since));
      }
    }
    return all.toString();
  }

  private String edited(String text, Duration since) {
    StringBuilder all = new StringBuilder();
    int[] used = new int[edits.size()];
    for (String line : text.lines().toList()) {
      String told = line;
      for (int i = 0; i < edits.size(); i++) {
        if (!line.startsWith("#") && edits.get(i).line().matcher(line).lookingAt()) {
          used[i]++;
          told = changed(line, edits.get(i).value().applyAsDouble(since));
        }
      }
      all.append(told == null ? "" : told + "\n");
    }
    for (int i = 0; i < used.length; i++) {
      if (used[i] == 0) {
        throw new IllegalArgumentException("nothing is told as " + edits.get(i).line());
      }
    }
    return all.toString();
  }

  private static @Nullable String changed(String line, double value) {
    return Double.isNaN(value) ? null : line.substring(0, line.lastIndexOf(' ') + 1) + value;
  }

  private static List<String> record(Duration time) {
    Source source = new Source();
    List<String> scrapes = new ArrayList<>();
    for (int i = 0; i <= time.dividedBy(EVERY); i++) {
      scrapes.add(source.next());
    }
    return scrapes;
  }
}
