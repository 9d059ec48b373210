package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters with a client port other than 3000 (F120). */
class ServicePortTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(5), 300);
  private final OracleSet oracles = new OracleSet(env);
  private final ClientLoad load = new ClientLoad(env);
  private final DurabilityOracle acknowledged = oracles.checkDurability(env, load.client());

  @Test
  @Tag("full")
  void upgradesClusterWithCustomPort() {
    begin(4000);
    env.user().spec().image("aerospike:ce-8.1.2.0");
    env.user().applySpec();

    awaitCompleted();
    assertHealthy();
  }

  @Test
  void changesPortWithRollingRestart() {
    begin(3000);
    env.user().spec().port(4000);
    env.user().applySpec();

    awaitCompleted();
    assertHealthy();
  }

  private void begin(int port) {
    env.user().spec().size(3).port(port);
    env.operator().start();
    env.user().applySpec();
    awaitCompleted();
    load.begin();
    env.engine().run(Duration.ofMinutes(1));
  }

  private void awaitCompleted() {
    env.engine().run(Duration.ofSeconds(1));
    boolean met =
        env.engine()
            .runUntil(
                () ->
                    env.user()
                        .cluster()
                        .flatMap(one -> one.clusterStatus().phase())
                        .equals(Optional.of(ClusterPhase.COMPLETED)),
                TIMEOUT);
    assertThat(met).as("%s", env.user().cluster().map(one -> one.clusterStatus())).isTrue();
  }

  private void assertHealthy() {
    env.engine().run(Duration.ofMinutes(2));
    acknowledged.requireAll();
    assertThat(oracles.violations().all()).isEmpty();
  }
}
