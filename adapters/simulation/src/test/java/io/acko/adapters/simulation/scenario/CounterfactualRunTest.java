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

  /** A rolling restart in which all pods are deleted when the operator modifies the given kind. */
  private static Scenario losingDataAt(String kind) {
    return Scenario.change(1, Scenario.Profile.ROLL)
        .with(
            env ->
                env.kubernetes()
                    .store()
                    .listen(
                        change -> {
                          if (change.by() == StoreWriter.OPERATOR
                              && change.isOf(kind)
                              && !change.after().isPreflightPod()
                              && change.kind() == StoreChange.Kind.MODIFIED) {
                            env.engine().after(Duration.ZERO, () -> loseData(env));
                          }
                        }));
  }

  private static void loseData(SimulationEnvironment env) {
    env.user().pods().forEach(pod -> env.user().delete(Kinds.POD, pod.key().name()));
  }

  @Test
  void lossFromDisruptionDisappears() {
    CounterfactualRun second = of(losingDataAt(Kinds.POD)).orElseThrow();

    assertThat(second.spared()).hasSize(second.lost());
    assertThat(second.text()).contains(" 0 are also lost");
  }

  @Test
  void externalLossRemains() {
    assertThat(of(losingDataAt(Kinds.STATEFUL_SET)).orElseThrow().spared()).isEmpty();
  }

  @Test
  void skipsRunWithoutLoss() {
    assertThat(of(Scenario.change(1, Scenario.Profile.ROLL))).isEmpty();
  }
}
