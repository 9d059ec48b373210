package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Errors that pass validation and reach a database pod, because no preflight runs. */
@SimulationTest
class RuntimeErrorTest {
  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1);
  private final SimulationEnvironment env = cluster.env();

  @BeforeEach
  void limitWaits() {
    cluster.withTimeout(Duration.ofMinutes(10));
  }

  @Test
  void newClusterThatTheServerRejectsOpensBreakerUntilCorrected() {
    env.aerospike().setHosts(_ -> HostEnvironment.without("10.255.255.1"));
    cluster.edit(_ -> {});
    edit(address("10.255.255.1"));
    cluster.startOperator();
    cluster.advance(Duration.ofMinutes(2));

    assertThat(cluster.status().trueCondition(ConditionType.STALLED).orElseThrow().message())
        .contains("Error while binding to 10.255.255.1", "CRITICAL (service)");
    ClusterStatus open = cluster.status();
    cluster.advance(Duration.ofMinutes(20));
    assertThat(cluster.status()).as("further crashes change nothing").isEqualTo(open);

    edit(address("any"));
    cluster.awaitPhase(ClusterPhase.COMPLETED);
  }

  @Test
  void sidecarThatCannotBePulledStopsAtFirstPodUntilRemoved() {
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
    List<String> before = cluster.podUids();

    JsonObject sidecar =
        JsonObject.build().put("name", "x").put("image", "absent.example/x:1").build();
    edit(
        JsonObject.of("lifecycle", JsonObject.build().put("preflight", false).build())
            .with("podSpec", JsonObject.of("sidecars", JsonArray.of(sidecar))));
    cluster.advance(Duration.ofMinutes(20));

    assertThat(cluster.podUids()).filteredOn(before::contains).hasSize(2);
    assertThat(cluster.status().trueCondition(ConditionType.DEGRADED).orElseThrow().message())
        .contains("absent.example/x:1");

    cluster.edit(_ -> {}).awaitPhase(ClusterPhase.COMPLETED);
    assertThat(cluster.podUids()).filteredOn(before::contains).hasSize(2);
  }

  @Test
  void correctedSidecarUnblocksNewOrderedCluster() {
    cluster.spec().podManagement("OrderedReady").sidecar("absent.example/x:1");
    cluster.create().advance(Duration.ofMinutes(5));
    assertThat(cluster.podUids()).hasSize(1);

    removeSidecar();
    assertThat(cluster.podUids()).hasSize(3);
  }

  @Test
  @Tag("full")
  void correctedSidecarUnblocksOrderedScaleUp() {
    createOrderedClusterThenAddSidecar(5);
    assertThat(cluster.podUids()).hasSize(4);

    removeSidecar();
    assertThat(cluster.podUids()).hasSize(5);
  }

  @Test
  @Tag("full")
  void orderedClusterRestartsItsFirstUnreadyPodFirst() {
    createOrderedClusterThenAddSidecar(3);
    cluster.deletePod("demo-0-0");
    cluster.advance(Duration.ofMinutes(5));
    assertThat(cluster.pods())
        .filteredOn(pod -> !pod.ready())
        .extracting(pod -> pod.name())
        .containsExactly("demo-0-0", "demo-0-2");
    var before = cluster.pods();
    List<String> uids = cluster.podUids();

    cluster.edit(spec -> spec.sidecar("")).await(() -> !cluster.podUids().containsAll(uids));

    // The StatefulSet would not recreate demo-0-2 while demo-0-0 is unready.
    assertThat(before)
        .as("the pod that is deleted first")
        .filteredOn(pod -> !cluster.podUids().contains(pod.uid()))
        .extracting(pod -> pod.name())
        .containsExactly("demo-0-0");
    cluster.awaitPhase(ClusterPhase.COMPLETED);
  }

  @Test
  void editOfAnImmutableFieldWithoutStatusOpensBreakerUntilReverted() {
    cluster.withoutWebhook();
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
    List<String> before = cluster.podUids();
    cluster.stopOperator();
    env.user().wipeStatus();
    cluster.edit(spec -> spec.podManagement("OrderedReady")).startOperator();
    cluster.advance(Duration.ofMinutes(1));

    assertThat(cluster.status().trueCondition(ConditionType.STALLED).orElseThrow().message())
        .contains("spec.podSpec.podManagementPolicy", "go back to 'Parallel'");

    cluster.edit(spec -> spec.podManagement("Parallel")).awaitPhase(ClusterPhase.COMPLETED);
    assertThat(cluster.podUids()).isEqualTo(before);
  }

  private void createOrderedClusterThenAddSidecar(int size) {
    cluster.spec().podManagement("OrderedReady").preflight(false);
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
    cluster
        .edit(spec -> spec.size(size).sidecar("absent.example/x:1"))
        .advance(Duration.ofMinutes(5));
  }

  private void removeSidecar() {
    cluster.edit(spec -> spec.sidecar("")).awaitPhase(ClusterPhase.COMPLETED);
  }

  private static JsonObject address(String address) {
    return JsonObject.of(
        "aerospikeConfig",
        JsonObject.of("network", JsonObject.of("service", JsonObject.of("address", address))));
  }

  private void edit(JsonObject spec) {
    var _ =
        env.kubernetes()
            .store()
            .edit(
                StoreWriter.USER,
                env.user().cluster().orElseThrow().key(),
                WriteCondition.ANY,
                whole -> whole.with("spec", whole.map("spec").overlaidBy(spec)));
  }
}
