package io.acko.adapters.observability.metrics;

import io.acko.domain.Clusters;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recorded scrapes of an operator that manages a stable three-node cluster. A scenario overrides
 * the values of some series. Overriding a missing series fails, so no scenario can rely on a metric
 * that does not exist.
 */
final class ScrapeRecording {
  static final Duration SCRAPE_INTERVAL = Duration.ofMinutes(1);

  /** Recorded once and shared by all scenarios. */
  private static final List<String> SCRAPES = record(Duration.ofMinutes(150));

  static final Instant BEGIN = Clusters.NOON.plus(SCRAPE_INTERVAL.multipliedBy(5));

  private final List<String> scrapes;
  private final String target;
  private final List<Edit> edits = new ArrayList<>();
  private final Map<ConditionType, ToDoubleFunction<Duration>> conditions =
      new EnumMap<>(ConditionType.class);
  private boolean honoursLabels = true;
  private ToDoubleFunction<Duration> up = _ -> 1;

  /** Overrides the values of matching series; NaN removes them. */
  private record Edit(Pattern line, ToDoubleFunction<Duration> value) {}

  /** Creates a recording of the operator. */
  ScrapeRecording() {
    this(SCRAPES, "job=acko instance=10.0.0.7:8080");
  }

  private ScrapeRecording(List<String> scrapes, String target) {
    this.scrapes = scrapes;
    this.target = target;
  }

  /** Creates a recording of a target with these labels that always returns the same scrape. */
  static ScrapeRecording of(String target, String scrape) {
    return new ScrapeRecording(Collections.nCopies(SCRAPES.size(), scrape), target);
  }

  /**
   * Sets the series that start with this pattern to a function of the elapsed time; NaN removes
   * them.
   */
  ScrapeRecording with(String line, ToDoubleFunction<Duration> value) {
    edits.add(new Edit(Pattern.compile(line), value));
    return this;
  }

  /** Adds a condition that a healthy cluster does not have; NaN leaves it absent. */
  ScrapeRecording withCondition(String type, ToDoubleFunction<Duration> value) {
    conditions.put(ConditionType.of(type).orElseThrow(), value);
    return this;
  }

  ScrapeRecording with(String line, double value) {
    return with(line, _ -> value);
  }

  /** Simulates {@code honor_labels: false}. */
  ScrapeRecording renamingLabels() {
    honoursLabels = false;
    return this;
  }

  /** Sets whether scrapes succeed (1) or fail (0). */
  ScrapeRecording up(ToDoubleFunction<Duration> is) {
    up = is;
    return this;
  }

  /** Returns the scrapes of this period as input for the rule engine. */
  String lasting(Duration time) {
    StringBuilder all = new StringBuilder();
    for (int i = 0; i <= time.dividedBy(SCRAPE_INTERVAL); i++) {
      Duration since = SCRAPE_INTERVAL.multipliedBy(i);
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
        conditions.forEach(
            (type, value) -> {
              if (!Double.isNaN(value.applyAsDouble(since))) {
                all.append(
                    "%s{name=\"demo\",namespace=\"data\",type=\"%s\"} %s\n"
                        .formatted(
                            Metric.CONDITION.text(), type.text(), value.applyAsDouble(since)));
              }
            });
      }
    }
    return all.toString();
  }

  private String edited(String text, Duration since) {
    StringBuilder all = new StringBuilder();
    int[] used = new int[edits.size()];
    for (String line : text.lines().toList()) {
      String result = line;
      for (int i = 0; i < edits.size(); i++) {
        if (!line.startsWith("#") && edits.get(i).line().matcher(line).lookingAt()) {
          used[i]++;
          result = changed(line, edits.get(i).value().applyAsDouble(since));
        }
      }
      all.append(result == null ? "" : result + "\n");
    }
    for (int i = 0; i < used.length; i++) {
      if (used[i] == 0) {
        throw new IllegalArgumentException("no series matches " + edits.get(i).line());
      }
    }
    return all.toString();
  }

  private static @Nullable String changed(String line, double value) {
    return Double.isNaN(value) ? null : line.substring(0, line.lastIndexOf(' ') + 1) + value;
  }

  private static List<String> record(Duration time) {
    OperatorMetricsFixture source = new OperatorMetricsFixture();
    List<String> scrapes = new ArrayList<>();
    for (int i = 0; i <= time.dividedBy(SCRAPE_INTERVAL); i++) {
      scrapes.add(source.next());
    }
    return scrapes;
  }
}
