package io.acko.adapters.simulation.report;

import io.acko.adapters.simulation.scenario.script.QuiescenceCheck;
import io.acko.adapters.simulation.scenario.timeline.ClusterSample;
import io.acko.adapters.simulation.scenario.timeline.ObservedProblem;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.simulation.scenario.timeline.StatusSample;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The result of one scenario, such as an upgrade of the user's cluster.
 *
 * @param figures what was lost, how long the scenario took, and the longest wait
 * @param notes why the scenario did not pass, and the results of runs with other amounts of data.
 *     The notes omit most advice in the operator's status, because the simulation has not tested
 *     whether that advice helps
 */
public record ScenarioVerdict(Outcome outcome, String figures, List<String> notes) {
  /** The shortest wait that is reported. Shorter waits are the normal checks between two steps. */
  private static final Duration NOTABLE_WAIT = Duration.ofSeconds(20);

  /**
   * Matches a command that gives a consent or an approval. The command identifies a change of the
   * simulated cluster, so it would not work on a real cluster.
   */
  private static final Pattern COMMAND_WITH_ID =
      Pattern.compile("run: kubectl annotate --overwrite -n \\S+ asc \\S+ [^\\s;]+");

  /** From best to worst. The exit codes are those of {@code acko plan}. */
  public enum Outcome {
    OK("OK", 0),
    WAITS("WAITS", 4),
    LOSES_DELETES("LOSES DELETES", 1),
    FAILS("FAILS", 1),
    STOPS_WRITES("STOPS WRITES", 1),
    LOSES_DATA("LOSES DATA", 6);

    private final String text;
    private final int exitCode;

    Outcome(String text, int exitCode) {
      this.text = text;
      this.exitCode = exitCode;
    }

    public String text() {
      return text;
    }

    public int exitCode() {
      return exitCode;
    }
  }

  public ScenarioVerdict {
    notes = List.copyOf(notes);
  }

  public boolean passed() {
    return outcome == Outcome.OK;
  }

  /** Returns this verdict with one more note. */
  public ScenarioVerdict withNote(String note) {
    return new ScenarioVerdict(
        outcome, figures, Stream.concat(notes.stream(), Stream.of(note)).toList());
  }

  /** Returns the outcome and its causes in one line. */
  public String explanation() {
    return outcome.text() + ". " + String.join("; ", notes);
  }

  /**
   * Returns the verdict for a run with one action: an upgrade, a drain or the loss of a machine.
   * The action must be at the start of the recording, because the reported duration is measured
   * from there.
   */
  public static ScenarioVerdict of(RunRecording run) {
    String figures = figures(run);
    if (run.chart().last().missing() > 0) {
      Optional<Problem> loss = firstProblem(run, problem -> problem.is(Category.DATA_LOSS));
      return explained(Outcome.LOSES_DATA, figures, loss, run);
    }
    Optional<Problem> eviction =
        firstProblem(run, problem -> problem.reason() == Reason.RECORDS_EVICTED);
    if (eviction.isPresent()) {
      return explained(Outcome.LOSES_DATA, "records evicted, " + duration(run), eviction, run);
    }
    Optional<Problem> full = firstProblem(run, problem -> problem.is(Category.STOP_WRITES));
    if (full.isPresent()) {
      return explained(Outcome.STOPS_WRITES, figures, full, run);
    }
    if (run.passed()) {
      return run.chart().last().returned() > 0
          ? explained(
              Outcome.LOSES_DELETES,
              figures,
              firstProblem(run, problem -> problem.is(Category.DELETED_RECORDS)),
              run)
          : new ScenarioVerdict(Outcome.OK, figures, List.of());
    }
    Optional<Problem> wait = pendingWait(run);
    // If the operator is still waiting, one check fails: the cluster did not become stable. Any
    // further failed check has another cause, so the outcome is then FAILS.
    if (wait.isEmpty() || run.problems().size() > 1) {
      return explained(Outcome.FAILS, figures, Optional.empty(), run);
    }
    boolean failed = wait.get().reason() == Reason.PERMANENT_ERROR;
    ScenarioVerdict verdict = explained(failed ? Outcome.FAILS : Outcome.WAITS, figures, wait, run);
    // This wait asks for a choice, and its message does not say what there is to choose.
    return wait.get().reason() == Reason.DELETED_RECORDS_WOULD_RETURN
        ? verdict.withNote(
            "→ To let the restart go on, " + wait.get().reason().advice().action() + ".")
        : verdict;
  }

  private static Optional<Problem> pendingWait(RunRecording run) {
    ClusterStatus status = run.chart().lastStatus();
    return status.problems().stream()
        .filter(QuiescenceCheck::needsDecision)
        .findFirst()
        .or(() -> status.problem(Category.EXPECTED_WAIT));
  }

  private static ScenarioVerdict explained(
      Outcome outcome, String figures, Optional<Problem> cause, RunRecording run) {
    List<String> notes =
        cause
            .map(one -> List.of(one.reason().text() + ": " + one.message()))
            .orElseGet(() -> run.problems().stream().map(ObservedProblem::text).toList());
    return new ScenarioVerdict(
        outcome, figures, notes.stream().map(ScenarioVerdict::withoutConsentAdvice).toList());
  }

  /** Omits the command of a consent, because the simulation has not tested that advice. */
  private static String withoutConsentAdvice(String text) {
    return COMMAND_WITH_ID
        .matcher(text)
        .replaceAll("run the command that the real cluster's status shows");
  }

  private static Optional<Problem> firstProblem(RunRecording run, Predicate<Problem> matches) {
    return run.chart().statuses().stream()
        .flatMap(sample -> sample.status().problems().stream())
        .filter(matches)
        .findFirst();
  }

  private static String figures(RunRecording run) {
    ClusterSample last = run.chart().last();
    List<String> figures = new ArrayList<>();
    figures.add((last.isUnreachable() ? "unknown" : last.missing()) + " records lost");
    if (last.deleted() > 0) {
      figures.add(last.returned() + " of " + last.deleted() + " deleted records returned");
    }
    long failedWrites = last.attempted() - last.acknowledged();
    figures.add(failedWrites + " of " + last.attempted() + " writes failed");
    figures.add(duration(run));
    if (!run.passed()) {
      return String.join(", ", figures);
    }
    waits(run).entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .filter(wait -> wait.getValue().compareTo(NOTABLE_WAIT) >= 0)
        .ifPresent(
            wait ->
                figures.add(
                    "waited " + Elapsed.length(wait.getValue()) + " for " + wait.getKey().text()));
    return String.join(", ", figures);
  }

  /**
   * Returns the time until the phase became Completed for the last time, or "not finished". The
   * length of the run would be too long, because the run continues after the cluster is stable.
   */
  private static String duration(RunRecording run) {
    if (!run.passed() && run.chart().last().missing() == 0) {
      return "not finished";
    }
    List<Span> phases = Span.of(run.timeline(), entry -> entry.phase());
    boolean completed = !phases.isEmpty() && phases.getLast().value().equals("Completed");
    return completed ? "took " + Elapsed.length(phases.getLast().from()) : "not finished";
  }

  /** Returns for how long the status named each cause of a wait. */
  private static Map<Reason, Duration> waits(RunRecording run) {
    Map<Reason, Duration> waits = new EnumMap<>(Reason.class);
    List<StatusSample> samples = run.chart().statuses();
    for (int i = 1; i < samples.size(); i++) {
      Duration length = samples.get(i).at().minus(samples.get(i - 1).at());
      ClusterStatus status = samples.get(i - 1).status();
      status.problems().stream()
          .filter(problem -> problem.condition() == ConditionType.DISRUPTION_BLOCKED)
          .map(Problem::reason)
          .distinct()
          .forEach(reason -> waits.merge(reason, length, Duration::plus));
    }
    return waits;
  }
}
