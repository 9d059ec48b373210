package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.scenario.EnvironmentFaults.FaultType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnvironmentFaultsTest {
  @Test
  void removingOneFaultKeepsTheOthers() {
    List<Instant> all = clockAfter(1, 2, 3);

    assertThat(all).hasSize(3);
    assertThat(clockAfter(1, 3)).containsExactly(all.getFirst(), all.getLast());
  }

  /** Returns the operator's clock after each fault, which shows its time and size. */
  private static List<Instant> clockAfter(int... strikes) {
    ChoiceScript list = ChoiceScript.NONE.setting("environment", "CLOCK_SKEWED", "true");
    for (int strike : strikes) {
      list = list.fault("CLOCK_SKEWED", strike, "injected");
    }
    SimulationEnvironment env = new SimulationEnvironment(new Seed(1), 1, MeshSettings.fast());
    env.faultScheduler().replay(list);
    new EnvironmentFaults(env, 1).begin(List.of(FaultType.CLOCK_SKEWED));
    List<Instant> shown = new ArrayList<>();
    for (int second = 0; second < 3_600; second++) {
      env.engine().run(Duration.ofSeconds(1));
      if (env.operator().clock().changeCount() > shown.size()) {
        shown.add(env.operator().clock().now());
      }
    }
    return shown;
  }
}
