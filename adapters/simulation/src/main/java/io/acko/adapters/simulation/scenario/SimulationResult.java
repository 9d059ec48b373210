package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.Trace;
import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.engine.decision.FiredChoice;
import io.acko.adapters.simulation.oracle.Exemption;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of one simulation run.
 *
 * @param firedChoices the random choices that took effect, in order
 * @param writes the operator's API server writes, including events
 * @param endState the end state, one line per object
 * @param coverage how often each situation of interest occurred
 * @param writeCounts how often the operator created and deleted each object
 * @param exemptions how often an oracle excused a departure from a guarantee
 */
public record SimulationResult(
    long seed,
    Profile profile,
    List<OracleViolation> violations,
    List<FiredChoice> firedChoices,
    long traceHash,
    Duration elapsed,
    long writes,
    List<String> endState,
    SortedMap<String, Integer> coverage,
    SortedMap<String, Integer> writeCounts,
    SortedMap<Exemption, Integer> exemptions,
    List<Trace.Entry> traceTail) {
  public SimulationResult {
    exemptions = Collections.unmodifiableSortedMap(new TreeMap<>(exemptions));
    endState = List.copyOf(endState);
    violations = List.copyOf(violations);
    firedChoices = List.copyOf(firedChoices);
    coverage = Collections.unmodifiableSortedMap(new TreeMap<>(coverage));
    writeCounts = Collections.unmodifiableSortedMap(new TreeMap<>(writeCounts));
    traceTail = List.copyOf(traceTail);
  }

  public boolean passed() {
    return violations.isEmpty();
  }

  /** Returns whether any violation blocks a release. */
  public boolean blocksRelease() {
    return violations.stream().anyMatch(OracleViolation::blocksRelease);
  }

  /** Returns the violations that block a release and then the others, each in the order of time. */
  public List<OracleViolation> violationsBySeverity() {
    return violations.stream()
        .sorted(Comparator.comparing(OracleViolation::blocksRelease).reversed())
        .toList();
  }

  /** Returns the choices that reproduce this run. */
  public ChoiceScript choices() {
    return ChoiceScript.of(firedChoices);
  }

  /** Returns the violations, how to replay the run, and the end of the trace. */
  public String text() {
    return violations.stream().map(OracleViolation::toString).collect(Collectors.joining("\n"))
        + String.format("%nreplay with Scenario.of(Profile.%s, %d)%n", profile.name(), seed)
        + traceTail.stream().map(Trace.Entry::toString).collect(Collectors.joining("\n"));
  }
}
