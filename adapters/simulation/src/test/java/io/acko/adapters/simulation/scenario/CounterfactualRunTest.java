package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CounterfactualRunTest {

  private static Optional<CounterfactualRun> of(Scenario scenario) {
    return CounterfactualRun.of(Simulation.run(scenario), scenario);
  }

  /** A roll in which all pods go as soon as the operator does such a thing. */
  private static Scenario ruinedAt(String kind) {
    return Scenario.change(1, Scenario.Profile.ROLL)
        .with(
            stage ->
                stage
                    .kubernetes()
                    .store()
                    .listen(
                        change -> {
                          if (change.by() == StoreWriter.OPERATOR
                              && change.isOf(kind)
                              && change.kind() == StoreChange.Kind.MODIFIED) {
                            stage.world().after(Duration.ZERO, () -> ruin(stage));
                          }
                        }));
  }

  private static void ruin(SimulationEnvironment stage) {
    stage.user().pods().forEach(pod -> stage.user().delete(Kinds.POD, pod.key().name()));
  }

  @Test
  void whatIsLostThroughADisruptionIsKeptWithoutIt() {
    CounterfactualRun second = of(ruinedAt(Kinds.POD)).orElseThrow();

    assertThat(second.spared()).hasSize(second.lost());
    assertThat(second.text()).contains(" 0 are also lost");
  }

  @Test
  void whatOthersLoseIsLostAllTheSame() {
    assertThat(of(ruinedAt(Kinds.STATEFUL_SET)).orElseThrow().spared()).isEmpty();
  }

  @Test
  void aRunThatLosesNothingIsNotPlayedAgain() {
    assertThat(of(Scenario.change(1, Scenario.Profile.ROLL))).isEmpty();
  }
}
