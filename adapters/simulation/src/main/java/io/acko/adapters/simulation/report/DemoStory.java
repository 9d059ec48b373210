package io.acko.adapters.simulation.report;

import io.acko.adapters.simulation.scenario.demo.DemoScenario;
import io.acko.adapters.simulation.scenario.demo.DemoScenario.Part;
import io.acko.adapters.simulation.scenario.timeline.Attempt;
import io.acko.adapters.simulation.scenario.timeline.ClusterSample;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a passed run of the {@link DemoScenario} on one screen, with the figures of that run. */
public final class DemoStory {
  private static final List<String> BREAKER_EVENTS =
      List.of("event PermanentError:", "event CircuitBreakerActive:");
  private static final List<String> ROLLOUT_STEPS =
      List.of("deleted Pod/", "evicted Pod/", "drain ", "phase Completed");

  /** A time and what happened then. The details are printed below it. */
  private record Line(Duration at, String text, List<String> details) {}

  private final RunRecording run;

  public DemoStory(RunRecording run) {
    this.run = run;
  }

  /**
   * Prints each part of the demo, and then a table that compares the permanent and the transient
   * failure.
   */
  public void print(TextWriter writer) {
    writer.line(
        "The operator runs against simulated Kubernetes and Aerospike, in virtual time (h:mm:ss).");
    writer.line(
        "The cluster has %d pods and is %d%% full. A client writes to it all the time."
            .formatted(run.chart().at(Duration.ZERO).desired(), DemoScenario.FILL_PERCENT));
    for (Part part : Part.values()) {
      writer.section(part.title());
      lines(part).forEach(line -> print(writer, line));
    }
    writer.blank();
    writer.table(
        "",
        List.of(
            List.of("failure", "attempts until the breaker opened", "time until it opened"),
            opening("permanent", Part.PERMANENT),
            opening("transient", Part.TRANSIENT)));
    ClusterSample last = run.chart().last();
    writer.line(
        "%d writes acknowledged, %d failed, %d records lost"
            .formatted(
                last.acknowledged(), last.attempted() - last.acknowledged(), last.missing()));
  }

  /** Returns the HTML report, whose summary compares the permanent and the transient failure. */
  public String html() {
    SimulationSummary summary = SimulationSummary.of(run);
    String comparison =
        "The circuit breaker opened after %s for the permanent failure, and after %s for the transient failure."
            .formatted(
                count(attemptsUntilOpen(Part.PERMANENT)), count(attemptsUntilOpen(Part.TRANSIENT)));
    return SimulationReport.render(
        run,
        new SimulationSummary(
            summary.figures(), summary.passed(), summary.conclusion(), List.of(comparison)));
  }

  private static void print(TextWriter writer, Line line) {
    String time = "  " + Elapsed.seconds(line.at()) + "  ";
    writer.item(time, line.text());
    line.details().forEach(detail -> writer.text(" ".repeat(time.length()), detail));
  }

  private List<Line> lines(Part part) {
    List<Line> lines = new ArrayList<>();
    for (Entry entry : entries(part)) {
      if (EventType.isExternal(entry) || (part == Part.UPGRADE && isRolloutStep(entry))) {
        lines.add(new Line(entry.at(), EventType.describe(entry), List.of()));
      }
    }
    List<Attempt> untilOpen = attemptsUntilOpen(part);
    if (!untilOpen.isEmpty()) {
      lines.add(opened(part, untilOpen));
    }
    attempts(part).stream()
        .skip(untilOpen.size())
        .map(attempt -> new Line(attempt.at(), attempt.text() + breakerAfter(attempt), List.of()))
        .forEach(lines::add);
    lines.sort(Comparator.comparing(Line::at));
    return lines;
  }

  private Line opened(Part part, List<Attempt> attempts) {
    Attempt last = attempts.getLast();
    List<String> details = new ArrayList<>();
    if (attempts.size() > 1) {
      details.add("seconds between the attempts: " + backoffs(attempts));
    }
    details.add("conditions " + conditions(run.chart().statusAt(last.at())));
    entries(part).stream()
        .map(Entry::text)
        .filter(text -> BREAKER_EVENTS.stream().anyMatch(text::startsWith))
        .findFirst()
        .ifPresent(details::add);
    return new Line(last.at(), count(attempts) + " failed" + breakerAfter(last), details);
  }

  private static String count(List<Attempt> attempts) {
    return attempts.size() == 1 ? "1 attempt" : attempts.size() + " attempts";
  }

  private static String backoffs(List<Attempt> attempts) {
    List<String> seconds = new ArrayList<>();
    for (int i = 1; i < attempts.size(); i++) {
      Duration backoff = attempts.get(i).at().minus(attempts.get(i - 1).at());
      seconds.add(String.valueOf(backoff.plusMillis(500).toSeconds()));
    }
    return String.join(", ", seconds);
  }

  private static String conditions(ClusterStatus status) {
    return Stream.of(ConditionType.CIRCUIT_BREAKER_OPEN, ConditionType.STALLED)
        .flatMap(type -> status.trueCondition(type).stream())
        .map(condition -> condition.type().text() + "=True (" + condition.reason() + ")")
        .collect(Collectors.joining(", "));
  }

  private List<String> opening(String kind, Part part) {
    List<Attempt> attempts = attemptsUntilOpen(part);
    return List.of(
        kind,
        String.valueOf(attempts.size()),
        Elapsed.length(attempts.getLast().at().minus(part.start())));
  }

  private String breakerAfter(Attempt attempt) {
    return isOpenAfter(attempt) ? "; the breaker is OPEN" : "; the breaker is closed";
  }

  private boolean isOpenAfter(Attempt attempt) {
    return run.chart().statusAt(attempt.at()).breaker().opening().isPresent();
  }

  /** Returns the attempts of a part until the breaker opened; empty if the breaker did not open. */
  private List<Attempt> attemptsUntilOpen(Part part) {
    List<Attempt> attempts = attempts(part);
    for (int i = 0; i < attempts.size(); i++) {
      if (isOpenAfter(attempts.get(i))) {
        return attempts.subList(0, i + 1);
      }
    }
    return List.of();
  }

  private static boolean isRolloutStep(Entry entry) {
    return ROLLOUT_STEPS.stream().anyMatch(entry.text()::startsWith)
        && !entry.text().contains("preflight");
  }

  private List<Attempt> attempts(Part part) {
    return run.chart().attempts().stream().filter(one -> partAt(one.at()) == part).toList();
  }

  private List<Entry> entries(Part part) {
    return run.timeline().entries().stream().filter(one -> partAt(one.at()) == part).toList();
  }

  private static Part partAt(Duration time) {
    return Stream.of(Part.values())
        .filter(part -> part.start().compareTo(time) <= 0)
        .reduce(Part.PERMANENT, (_, later) -> later);
  }
}
