package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Repeats a run that lost records with all operator disruptions disabled. The result is only a hint
 * about the cause, because random faults hit different nodes in the second run (ADR 0043).
 *
 * @param lost the number of records that the first run lost
 * @param spared the lost keys that survived the second run
 */
public record CounterfactualRun(int lost, List<String> spared) {

  public CounterfactualRun {
    spared = List.copyOf(spared);
  }

  /** Repeats the scenario, or returns empty if no record was lost. */
  public static Optional<CounterfactualRun> of(SimulationResult outcome, Scenario scenario) {
    if (outcome.lost().isEmpty()) {
      return Optional.empty();
    }
    List<String> anyway = Simulation.run(scenario.with(new NoDisruptionWriter())).lost();
    return Optional.of(
        new CounterfactualRun(
            outcome.lost().size(),
            outcome.lost().stream().filter(key -> !anyway.contains(key)).toList()));
  }

  public String text() {
    return "Of %d lost records, %d are also lost without operator disruptions."
        .formatted(lost, lost - spared.size());
  }

  private record NoDisruptionWriter() implements InjectedBug {
    @Override
    public Optional<IoResponse> fakeResponse(IoRequest call) {
      return call instanceof IoRequest.Write(var _, WriteStep step) && removesPod(step)
          ? Optional.of(
              new IoResponse.Executed(
                  new StepOutcome.Deferred("disruptions are disabled", Duration.ofMinutes(1))))
          : Optional.empty();
    }

    private static boolean removesPod(WriteStep step) {
      return step.disrupts() || step.removesPod();
    }
  }
}
