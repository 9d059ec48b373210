package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.operator.Sabotage;
import io.acko.application.reconcile.Answer;
import io.acko.application.reconcile.Call;
import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.decision.Step;
import io.acko.domain.decision.StepOutcome;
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
public record Counterfactual(int lost, List<String> spared) {

  public Counterfactual {
    spared = List.copyOf(spared);
  }

  /** Plays the scenario of an outcome again; nothing if that lost no record. */
  public static Optional<Counterfactual> of(Outcome outcome, Scenario scenario) {
    if (outcome.lost().isEmpty()) {
      return Optional.empty();
    }
    List<String> anyway = Simulation.run(scenario.with(new TiedHands())).lost();
    return Optional.of(
        new Counterfactual(
            outcome.lost().size(),
            outcome.lost().stream().filter(key -> !anyway.contains(key)).toList()));
  }

  /** In one sentence. */
  public String text() {
    return "Of %d lost records %d are lost too where the operator may take no pod."
        .formatted(lost, lost - spared.size());
  }

  private record TiedHands() implements Sabotage {
    @Override
    public Optional<Answer> madeUp(Call call) {
      return call instanceof Call.Write(var _, Step step) && takesAPod(step)
          ? Optional.of(
              new Answer.Ran(
                  new StepOutcome.Postponed("no pod may be taken", Duration.ofMinutes(1))))
          : Optional.empty();
    }

    private static boolean takesAPod(Step step) {
      return step.disrupts()
          || (step instanceof Step.Remove && step.target().kind() == ObjectKind.POD);
    }
  }
}
