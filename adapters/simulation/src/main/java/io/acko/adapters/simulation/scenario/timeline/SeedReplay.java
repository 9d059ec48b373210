package io.acko.adapters.simulation.scenario.timeline;

import io.acko.adapters.simulation.engine.Trace;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.SimulationResult;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Actor;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Runs a scenario while recording its timeline. */
public final class SeedReplay {
  /** More entries than any run produces. */
  private static final int WHOLE_TRACE = 1 << 18;

  /** The trace actors that stand for user actions and injected faults. */
  private static final Map<String, Actor> CAUSES =
      Map.of(
          "spec changes",
          Actor.USER,
          "actions",
          Actor.USER,
          "fuzzer",
          Actor.USER,
          "pod fault",
          Actor.FAULT,
          "fault",
          Actor.FAULT);

  private final List<TimelineRecorder> recorders = new ArrayList<>();
  private final SimulationResult outcome;

  /** Runs the scenario. The recorder replaces the scenario's own setup hook. */
  public SeedReplay(Scenario scenario) {
    outcome =
        Simulation.run(
            scenario.with(
                env -> recorders.add(new TimelineRecorder(env, SimulationEnvironment.CLUSTER))),
            WHOLE_TRACE);
  }

  /** Returns the result, which is identical to that of an unrecorded run. */
  public SimulationResult outcome() {
    return outcome;
  }

  /** Returns the recorded timeline. */
  public RunRecording recording(String title) {
    List<ObservedProblem> problems =
        outcome.violations().stream()
            .map(
                finding ->
                    new ObservedProblem(finding.at(), finding.oracle() + ": " + finding.message()))
            .toList();
    RunRecording seen = recorders.getFirst().finish(title, problems);
    return new RunRecording(
        seen.title(), seen.seed(), withCauses(seen.timeline()), seen.chart(), seen.problems());
  }

  /** Adds the user actions and faults, which only the trace contains. */
  private EventLog withCauses(EventLog timeline) {
    List<Entry> all = new ArrayList<>();
    outcome.traceTail().stream()
        .filter(noted -> CAUSES.containsKey(noted.actor()))
        .forEach(noted -> all.add(cause(noted, timeline)));
    all.addAll(timeline.entries());
    all.sort(Comparator.comparing(Entry::at));
    return new EventLog(all, timeline.writes(), timeline.took());
  }

  /**
   * Converts a user action or a fault from the trace to a timeline entry. The trace lacks the state
   * of the cluster, so that state is copied from the preceding timeline entry.
   */
  private static Entry cause(Trace.Entry noted, EventLog timeline) {
    Duration at = Duration.ofMillis(noted.atMillis());
    Actor actor = CAUSES.getOrDefault(noted.actor(), Actor.FAULT);
    boolean named = actor == Actor.FAULT;
    String what = (named ? noted.action() : noted.subject()).toLowerCase(Locale.ROOT);
    String words = what.replace('_', ' ');
    String target = noted.subject().isEmpty() ? "" : ": " + noted.subject();
    String text = named ? words + target : "action: " + words;
    Entry before = new Entry(at, actor, text, "Closed", 0, "-", 0);
    for (Entry entry : timeline.entries()) {
      if (entry.at().compareTo(at) > 0) {
        break;
      }
      before =
          new Entry(
              at, actor, text, entry.breaker(), entry.failures(), entry.phase(), entry.readyPods());
    }
    return before;
  }
}
