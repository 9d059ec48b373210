package io.acko.application.plan;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.Usage;
import io.acko.domain.failure.Reading;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the operator would meet during a whole change.
 *
 * @param steps the capacity at each step, in order; empty if the change does not depend on the
 *     usage
 * @param waits what the operator would need a person for, once per reason
 * @param risks the evictions and rejected writes that follow from the steps
 * @param holds the restarts during which migrations are held, in order
 */
public record RolloutForecast(
    Reading<List<Assessment>> steps,
    List<Problem> waits,
    List<ChangeRisk> risks,
    List<PlannedHold> holds) {
  public RolloutForecast {
    waits = List.copyOf(waits);
    risks = List.copyOf(risks);
    holds = List.copyOf(holds);
  }

  /** Returns the stop-writes limits that the change would reach, or exceed further. */
  public List<Usage> stoppingWrites() {
    return stopWritesBreaches(step -> !step.isHeld());
  }

  /** Returns the deadline of the holds; empty if there is no hold, or the spec sets no deadline. */
  public Optional<Duration> holdDeadline() {
    return holds.stream().findFirst().flatMap(PlannedHold::deadline);
  }

  /** Returns whether a copy that a hold prevents would stop writes. */
  public boolean heldCopyStopsWrites() {
    return !stopWritesBreaches(Assessment::isHeld).isEmpty();
  }

  /** Returns the limits that are reached at some step, whether or not the change is the cause. */
  public List<Usage> reached() {
    return knownSteps().flatMap(step -> step.expected().reached().stream()).toList();
  }

  private List<Usage> stopWritesBreaches(Predicate<Assessment> included) {
    return knownSteps()
        .filter(included)
        .flatMap(step -> step.breaches(Limit.Outcome.STOPS_WRITES).values().stream())
        .toList();
  }

  private Stream<Assessment> knownSteps() {
    return steps.known().orElse(List.of()).stream();
  }
}
