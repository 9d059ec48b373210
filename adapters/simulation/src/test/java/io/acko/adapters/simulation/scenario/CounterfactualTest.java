package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.Actor;
import io.acko.adapters.simulation.kubernetes.Change;
import io.acko.adapters.simulation.kubernetes.Kinds;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CounterfactualTest {

  private static Optional<Counterfactual> of(Scenario scenario) {
    return Counterfactual.of(Simulation.run(scenario), scenario);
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
                          if (change.by() == Actor.OPERATOR
                              && change.isOf(kind)
                              && change.kind() == Change.Kind.MODIFIED) {
                            stage.world().after(Duration.ZERO, () -> ruin(stage));
                          }
                        }));
  }

  private static void ruin(Stage stage) {
    stage.user().pods().forEach(pod -> stage.user().delete(Kinds.POD, pod.key().name()));
  }

  @Test
  void whatIsLostThroughADisruptionIsKeptWithoutIt() {
    Counterfactual second = of(ruinedAt(Kinds.POD)).orElseThrow();

    assertThat(second.spared()).hasSize(second.lost());
    assertThat(second.text()).contains(" 0 are lost too");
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
