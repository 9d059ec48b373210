package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.domain.Statuses;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.HibernationState;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hibernation entry in the status alone must not exempt the operator from the oracles. */
class HibernationOracleTest {
  private final HibernationFixture cluster = new HibernationFixture(1);
  private final SimulationEnvironment env = cluster.env;

  @Test
  void detectsUnrequestedHibernation() {
    cluster.start();
    var stored = env.user().cluster().orElseThrow();
    var status = stored.clusterStatus();
    HibernationState sleep =
        new HibernationState(new TreeMap<>(), new TreeMap<>(), env.engine().now());
    var _ =
        env.kubernetes()
            .store()
            .updateStatus(
                StoreWriter.OPERATOR,
                stored.key(),
                WriteCondition.ANY,
                new ObjectStatus.OfCluster(
                    Statuses.withOperatorState(
                        status, status.operatorState().withHibernation(Optional.of(sleep)))));

    assertScaleToZeroIsDetected();
  }

  @Test
  @Tag("full")
  void detectsScaleToZeroAfterResume() {
    cluster.start();
    cluster.hibernate();
    cluster.setHibernated(false);
    long hibernated = cluster.load.acknowledged();
    cluster.await(() -> cluster.load.acknowledged() > hibernated);

    assertScaleToZeroIsDetected();
  }

  @Test
  @Tag("full")
  void detectsResumeWithAnotherServerVersion() {
    String image = "aerospike:ce-8.1.2.0";
    cluster.start();
    cluster.hibernate();
    env.operator()
        .injectedBug(
            InjectedBugs.alteringStatus(
                status ->
                    status.withAppliedSpec(
                        status.appliedSpec().orElseThrow().with("image", JsonValue.of(image)))));

    cluster.spec().image(image);
    cluster.setHibernated(true);
    env.engine().run(Duration.ofMinutes(1));
    cluster.setHibernated(false);
    cluster.await(() -> env.user().pods().size() == cluster.spec().size());

    assertThat(cluster.oracles.violations().all())
        .extracting(OracleViolation::oracle)
        .contains("ResumeOracle");
  }

  private void assertScaleToZeroIsDetected() {
    assertThat(env.user().cluster().orElseThrow().clusterStatus().operatorState().hibernation())
        .isPresent();
    var store = env.kubernetes().store();
    env.user().pods().reversed().stream()
        .skip(1)
        .flatMap(pod -> env.aerospike().server(pod.key()).stream())
        .forEach(
            server -> env.aerospike().mesh().stop(server, true, env.engine().now().toEpochMilli()));
    var _ =
        store.edit(
            StoreWriter.OPERATOR,
            store.list(Kinds.STATEFUL_SET).iterator().next().key(),
            WriteCondition.ANY,
            set -> set.with("spec", set.map("spec").with("replicas", JsonValue.of(0))));

    assertThat(cluster.oracles.violations().all())
        .extracting(OracleViolation::oracle)
        .contains("OneDisruptionOracle", "LastReplicaOracle");
  }
}
