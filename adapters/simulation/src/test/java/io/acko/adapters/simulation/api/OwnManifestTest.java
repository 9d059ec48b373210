package io.acko.adapters.simulation.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The oracles judge a cluster with one namespace on a PVC and one in memory, each by its storage.
 */
class OwnManifestTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final SimulatedCluster cluster =
      SimulatedCluster.fromResource("/io/acko/adapters/simulation/api/ledger.yaml");

  @Test
  void warningAboutTheNamespaceInMemoryIsNoViolation() {
    cluster.start().fill(0.3).setImage("aerospike:ce-8.1.2.6");
    cluster.await(() -> !cluster.events("RollingRestartStarted").isEmpty());

    cluster.crashPod("ledger-0-0").await(() -> reportedLoss().isPresent()).advance(MINUTE).verify();

    assertThat(reportedLoss().orElseThrow().namespaces()).containsExactly("sessions");
  }

  @Test
  @Tag("full")
  void sameWarningAboutTheNamespaceOnThePvcIsAViolation() {
    cluster
        .start()
        .crashPod("ledger-0-0")
        .crashPod("ledger-0-1")
        .await(() -> reportedLoss().isPresent());
    var falseLoss =
        new PossibleDataLoss(
            List.of("balances"),
            List.of("ledger-0-0"),
            Instant.EPOCH,
            PossibleDataLoss.Kind.STORAGE_LOST);
    ClusterStatus status =
        cluster.status().toBuilder()
            .operatorState(
                cluster.status().operatorState().withPossibleDataLoss(Optional.of(falseLoss)))
            .build();

    store()
        .updateStatus(
            StoreWriter.OPERATOR,
            cluster.env().user().cluster().orElseThrow().key(),
            WriteCondition.ANY,
            new ObjectStatus.OfCluster(status));

    assertThatThrownBy(cluster::verify).hasMessageContaining("although no server lost its storage");
  }

  @Test
  @Tag("full")
  void warningAfterOnlyOneStopIsAViolation() {
    SimulatedCluster afterTwoStops =
        SimulatedCluster.fromResource("/io/acko/adapters/simulation/api/ledger.yaml");
    afterTwoStops
        .start()
        .crashPod("ledger-0-0")
        .crashPod("ledger-0-1")
        .await(() -> afterTwoStops.status().operatorState().possibleDataLoss().isPresent());
    cluster.start().crashPod("ledger-0-0");

    store()
        .updateStatus(
            StoreWriter.OPERATOR,
            cluster.env().user().cluster().orElseThrow().key(),
            WriteCondition.ANY,
            new ObjectStatus.OfCluster(afterTwoStops.status()));

    assertThatThrownBy(cluster::verify)
        .hasMessageContaining("only one server of a replicated cluster stopped");
  }

  @Test
  @Tag("full")
  void pvcDoesNotExcuseStoppingTheLastReplicaInMemory() {
    cluster.withMigrationTime(Duration.ofMinutes(5)).start().writeRecords(100).advance(MINUTE);
    cluster.crashPod("ledger-0-0").advance(Duration.ofSeconds(20));

    store()
        .delete(
            StoreWriter.OPERATOR, cluster.env().user().pods().getLast().key(), WriteCondition.ANY);

    assertThat(cluster.unexpectedViolations())
        .filteredOn(violation -> violation.oracle().equals("LastReplicaOracle"))
        .hasSize(1);
  }

  @Test
  @Tag("full")
  void cacheThatIsLostInACrashNeedsNoReport() {
    cluster.start().set("spec.lifecycle.cacheNamespaces", List.of("sessions")).writeRecords(40);
    cluster
        .acceptDataLoss("sessions")
        .advance(MINUTE)
        .crashPod("ledger-0-0")
        .awaitReady()
        .advance(MINUTE);

    cluster
        .stopOperator()
        .crashPod("ledger-0-0")
        .crashPod("ledger-0-1")
        .advance(MINUTE.multipliedBy(2));
    cluster.startOperator().advance(MINUTE).verify();

    assertThat(cluster.records().lost()).isPositive();
  }

  @Test
  @Tag("full")
  void eachForcedRetryMayRepeatTheWarning() {
    cluster.start().withoutWebhook().patch("spec: {aerospikeConfig: {xdr: {}}}");

    for (int i = 0; i < 50; i++) {
      cluster.forceRetry().advance(Duration.ofSeconds(12));
    }

    assertThat(cluster.events("PermanentError")).hasSizeGreaterThanOrEqualTo(50);
  }

  @Test
  @Tag("full")
  void secondConsentKeepsTheFirst() {
    cluster
        .start()
        .withoutWebhook()
        .set("spec.aerospikeConfig.namespaces[1].replication-factor", 1)
        .awaitReady();

    cluster.setImage("aerospike:ce-8.1.2.6").acceptDataLoss("sessions").acceptDataLoss("balances");

    assertThat(cluster.withTimeout(Duration.ofMinutes(10)).awaitReady().pods())
        .allMatch(pod -> pod.image().endsWith("8.1.2.6"));
  }

  @Test
  @Tag("full")
  void secondStartOfTheTrafficDoesNotHideALoss() {
    cluster.start().startTraffic().advance(MINUTE).crashPod("ledger-0-0").crashPod("ledger-0-1");
    Records before = cluster.advance(MINUTE).records();

    assertThat(before.lost()).isPositive();
    assertThat(cluster.startTraffic().records()).isEqualTo(before);
  }

  @Test
  @Tag("full")
  void drainsMayBeRefusedBeforeAFactorOfOneTakesEffect() {
    cluster.start().advance(MINUTE).failApiWrites(500, "PodDisruptionBudget").withoutWebhook();

    cluster
        .set("spec.aerospikeConfig.namespaces[1].replication-factor", 1)
        .advance(Duration.ofMinutes(3));

    assertThat(cluster.status().problem(Reason.EVICTION_WOULD_LOSE_DATA)).isPresent();
  }

  private Optional<PossibleDataLoss> reportedLoss() {
    return cluster.status().operatorState().possibleDataLoss();
  }

  private ObjectStore store() {
    return cluster.env().kubernetes().store();
  }
}
