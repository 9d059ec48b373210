package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Servers that listen for clients where their configuration says, and not at 3000 (F120). */
class ServicePortTest {
  private static final Duration PATIENCE = Duration.ofMinutes(30);

  private final SimulationEnvironment stage = new SimulationEnvironment(new Seed(5), 300);
  private final OracleSet jury = new OracleSet(stage);
  private final ClientLoad load = new ClientLoad(stage);
  private final DurabilityOracle acknowledged = jury.judge(stage, load.client());

  @Test
  void aClusterAtAPortOfItsOwnIsCompletedAndTakesAnotherImage() {
    begin(4000);
    stage.user().sheet().image("aerospike:ce-8.1.2.0");
    stage.user().applySheet();

    awaitCompleted();
    assertWhole();
  }

  @Test
  void aClusterThatIsInUseMovesToAnotherPortOneServerAfterTheOther() {
    begin(3000);
    stage.user().sheet().port(4000);
    stage.user().applySheet();

    awaitCompleted();
    assertWhole();
  }

  private void begin(int port) {
    stage.user().sheet().size(3).port(port);
    stage.operator().start();
    stage.user().applySheet();
    awaitCompleted();
    load.begin();
    stage.world().run(Duration.ofMinutes(1));
  }

  private void awaitCompleted() {
    stage.world().run(Duration.ofSeconds(1));
    boolean met =
        stage
            .world()
            .runUntil(
                () ->
                    stage
                        .user()
                        .cluster()
                        .flatMap(one -> one.clusterStatus().phase())
                        .equals(Optional.of(ClusterPhase.COMPLETED)),
                PATIENCE);
    assertThat(met).as("%s", stage.user().cluster().map(one -> one.clusterStatus())).isTrue();
  }

  private void assertWhole() {
    stage.world().run(Duration.ofMinutes(2));
    acknowledged.requireAll();
    assertThat(jury.findings().all()).isEmpty();
  }
}
