package io.acko.adapters.simulation.scenario.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.ClusterPhase;
import org.junit.jupiter.api.Test;

class PlanSimulationTest {
  private static final JsonObject SPEC = Clusters.specDocument(3);

  @Test
  void createsAndScalesUpCluster() {
    PlanSimulation simulation = new PlanSimulation(Clusters.KEY, 1);

    EventLog created = simulation.create(SPEC);
    assertThat(simulation.isComplete()).isTrue();
    assertThat(created.entries())
        .extracting(EventLog.Entry::text)
        .contains("pod demo-0-2 is ready");

    EventLog grown = simulation.change(SPEC.with("size", JsonValue.of(4)));
    assertThat(simulation.isComplete()).isTrue();
    assertThat(grown.entries())
        .extracting(EventLog.Entry::text)
        .contains("wrote StatefulSet/demo-0", "pod demo-0-3 is ready")
        .doesNotContain("pod demo-0-2 is ready");
    assertThat(grown.entries().getFirst().at()).isLessThan(created.took());
  }

  @Test
  void stopsAtPausedCluster() {
    PlanSimulation simulation = new PlanSimulation(Clusters.KEY, 1);
    simulation.create(SPEC);

    simulation.change(SPEC.with("paused", JsonValue.of(true)).with("size", JsonValue.of(5)));

    assertThat(simulation.isComplete()).isFalse();
    assertThat(simulation.status().phase()).contains(ClusterPhase.PAUSED);
  }

  @Test
  void invalidChangeOpensBreaker() {
    PlanSimulation simulation = new PlanSimulation(Clusters.KEY, 1);
    simulation.create(SPEC);
    JsonObject config = SPEC.map("aerospikeConfig").with("xdr", JsonObject.EMPTY);

    simulation.change(SPEC.with("aerospikeConfig", config));

    assertThat(simulation.status().breaker().state()).isInstanceOf(BreakerOpenState.class);
  }

  @Test
  void isDeterministic() {
    PlanSimulation one = new PlanSimulation(Clusters.KEY, 7);
    PlanSimulation other = new PlanSimulation(Clusters.KEY, 7);

    assertThat(one.create(SPEC)).isEqualTo(other.create(SPEC));
  }

  @Test
  void readOnlyPortsObserveTheCluster() {
    PlanSimulation simulation = new PlanSimulation(Clusters.KEY, 1);
    simulation.create(SPEC);

    assertThat(
            simulation
                .readOnlyPorts()
                .observer()
                .observe(Clusters.KEY)
                .found()
                .orElseThrow()
                .pods())
        .hasSize(3);
  }
}
