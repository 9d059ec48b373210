package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A run that lost records, played again with an operator that may take no pod. It points at who
 * lost them, and is no finding by itself: in the second run chance strikes other servers (ADR
 * 0043).
 *
 * @param lost how many the first run lost
 * @param spared those of them that the second run kept
 */
public record CounterfactualRun(int lost, List<String> spared) {

  public CounterfactualRun {
    spared = List.copyOf(spared);
  }

  /** Plays the scenario of an outcome again; nothing if that lost no record. */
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

  /** In one sentence. */
  public String text() {
    return "Of %d lost records %d are lost too where the operator may take no pod."
        .formatted(lost, lost - spared.size());
  }

  private record NoDisruptionWriter() implements InjectedBug {
    @Override
    public Optional<PortResponse> madeUp(PortRequest call) {
      return call instanceof PortRequest.Write(var _, Step step) && takesAPod(step)
          ? Optional.of(
              new PortResponse.Ran(
                  new StepOutcome.Deferred("no pod may be taken", Duration.ofMinutes(1))))
          : Optional.empty();
    }

    private static boolean takesAPod(Step step) {
      return step.disrupts()
          || (step instanceof Step.Delete && step.target().kind() == ObjectKind.POD);
    }
  }
}
