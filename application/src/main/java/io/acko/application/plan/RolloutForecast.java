package io.acko.application.plan;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.MovedData;
import io.acko.domain.capacity.Usage;
import io.acko.domain.failure.Reading;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A forecast for all steps of a spec change: how full the Aerospike nodes would get, where the
 * operator would wait, and what could go wrong.
 *
 * @param steps the capacity at each step, in order; empty if the change does not depend on the
 *     usage
 * @param waits the waits that need user action, one per reason
 * @param risks the record evictions and rejected writes that the steps would cause
 * @param holds the restarts during which the other nodes hold (pause) migrations for lack of room,
 *     in order
 * @param moved what all steps migrate; empty if the usage is unknown
 */
public record RolloutForecast(
    Reading<List<Assessment>> steps,
    List<Problem> waits,
    List<ChangeRisk> risks,
    List<PlannedHold> holds,
    Optional<MovedData> moved) {
  public RolloutForecast {
    waits = List.copyOf(waits);
    risks = List.copyOf(risks);
    holds = List.copyOf(holds);
  }

  /**
   * Returns the limits at which Aerospike stops accepting writes, and which the change would reach
   * or exceed further. Steps in which a hold of migrations prevents this are left out.
   */
  public List<Usage> stoppingWrites() {
    return stopWritesBreaches(step -> !step.isHeld());
  }

  /** Returns how long a hold may last; empty if there is no hold, or the spec sets no limit. */
  public Optional<Duration> holdDeadline() {
    return holds.stream().findFirst().flatMap(PlannedHold::deadline);
  }

  /**
   * Returns whether writes would stop if the nodes copied an absent pod's records instead of
   * holding migrations.
   */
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
