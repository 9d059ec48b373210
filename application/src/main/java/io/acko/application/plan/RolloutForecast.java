package io.acko.application.plan;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.failure.Reading;
import io.acko.domain.status.Problem;
import java.util.List;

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
}
