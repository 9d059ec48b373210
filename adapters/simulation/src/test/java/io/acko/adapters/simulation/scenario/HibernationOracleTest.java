package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.domain.Statuses;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.HibernationState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hibernation entry in the status alone must not exempt the operator from the oracles. */
@SimulationTest
class HibernationOracleTest {
  private final WhiteBoxCluster cluster = Hibernations.cluster(1);
  private final SimulationEnvironment env = cluster.env();

  @Test
  void detectsUnrequestedHibernation() {
    Hibernations.start(cluster);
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
    Hibernations.start(cluster);
    Hibernations.hibernate(cluster);
    cluster.edit(spec -> spec.hibernated(false));
    long hibernated = cluster.client().acknowledged();
    cluster.await(() -> cluster.client().acknowledged() > hibernated);

    assertScaleToZeroIsDetected();
  }

  @Test
  @Tag("full")
  void detectsResumeWithAnotherServerVersion() {
    String image = "aerospike:ce-8.1.2.0";
    Hibernations.start(cluster);
    Hibernations.hibernate(cluster);
    cluster.expectViolations("ResumeOracle");
    env.operator()
        .injectedBug(
            InjectedBugs.alteringStatus(
                status ->
                    status.withAppliedSpec(
                        status.appliedSpec().orElseThrow().with("image", JsonValue.of(image)))));

    cluster.spec().image(image);
    cluster.edit(spec -> spec.hibernated(true));
    cluster.advance(Duration.ofMinutes(1));
    cluster.edit(spec -> spec.hibernated(false));
    cluster.await(() -> cluster.pods().size() == cluster.spec().size());
  }

  @Test
  @Tag("full")
  void indexAndUdfSurviveHibernation() {
    hibernateUnderStorageOracles();

    assertThat(Hibernations.resume(cluster)).isEmpty();
  }

  @Test
  @Tag("full")
  void detectsMetadataLostInHibernation() {
    hibernateUnderStorageOracles();
    cluster.expectViolations("MetadataOracle");

    pvcs().forEach(pvc -> env.aerospike().mesh().wipe(pvc + "/aerospike-smd"));

    assertThat(Hibernations.resume(cluster)).isEmpty();
    cluster.oracles().ended();
    assertThat(cluster.oracles().violations().all())
        .extracting(OracleViolation::oracle)
        .containsOnly("MetadataOracle");
  }

  @Test
  @Tag("full")
  void detectsWipeAfterHibernationAndOfLastCopy() {
    hibernateUnderStorageOracles();
    cluster.expectViolations("WipeOracle").acceptDataLoss("test");

    pvcs().stream()
        .limit(2)
        .forEach(pvc -> env.aerospike().mesh().empty(pvc, "/opt/aerospike/data/test.dat"));

    assertThat(cluster.oracles().violations().all())
        .extracting(OracleViolation::message)
        .satisfiesExactly(
            first -> assertThat(first).contains("without a restart by the operator"),
            second -> assertThat(second).contains("without a restart by the operator"),
            third -> assertThat(third).contains("with the last copy"));
  }

  private void hibernateUnderStorageOracles() {
    cluster.oracles().checkStorage(env, cluster.client().client());
    Hibernations.start(cluster);
    Hibernations.hibernate(cluster);
  }

  private List<String> pvcs() {
    return env.kubernetes().store().list(Kinds.PVC).stream().map(pvc -> pvc.uid().text()).toList();
  }

  private void assertScaleToZeroIsDetected() {
    assertThat(cluster.status().operatorState().hibernation()).isPresent();
    cluster.expectViolations("OneDisruptionOracle", "LastReplicaOracle", "ConfirmationOracle");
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
  }
}
