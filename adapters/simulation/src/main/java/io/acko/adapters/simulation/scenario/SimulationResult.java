package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.Trace;
import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.engine.decision.FiredChoice;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of one simulation run.
 *
 * @param decided the random choices that took effect, in order
 * @param writes the operator's API server writes, including events
 * @param passes the number of reconciles
 * @param picture the end state, one line per object
 * @param tally how often each situation of interest occurred
 * @param turnover how often the operator created and deleted each object
 * @param lost acknowledged keys that were missing at the end, whatever the cause
 */
public record SimulationResult(
    long seed,
    Profile profile,
    List<OracleViolation> findings,
    List<FiredChoice> decided,
    long traceHash,
    Duration elapsed,
    long writes,
    long passes,
    List<String> picture,
    SortedMap<String, Integer> tally,
    SortedMap<String, Integer> turnover,
    List<String> lost,
    List<Trace.Entry> latest) {
  public SimulationResult {
    lost = List.copyOf(lost);
    picture = List.copyOf(picture);
    findings = List.copyOf(findings);
    decided = List.copyOf(decided);
    tally = Collections.unmodifiableSortedMap(new TreeMap<>(tally));
    turnover = Collections.unmodifiableSortedMap(new TreeMap<>(turnover));
    latest = List.copyOf(latest);
  }

  public boolean holds() {
    return findings.isEmpty();
  }

  /** Returns the choices that reproduce this run. */
  public ChoiceScript decisions() {
    return ChoiceScript.of(decided);
  }

  /** Returns the violations, how to replay the run, and the end of the trace. */
  public String text() {
    return findings.stream().map(OracleViolation::toString).collect(Collectors.joining("\n"))
        + String.format("%nreplay with Scenario.of(Profile.%s, %d)%n", profile.name(), seed)
        + latest.stream().map(Trace.Entry::toString).collect(Collectors.joining("\n"));
  }
}
