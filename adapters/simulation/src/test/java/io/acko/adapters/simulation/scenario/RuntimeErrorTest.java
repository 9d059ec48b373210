package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Errors that pass validation and reach a database pod, because no preflight runs. */
class RuntimeErrorTest {
  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(1), 100);

  @Test
  void newClusterThatTheServerRejectsOpensBreakerUntilCorrected() {
    env.aerospike().setHosts(_ -> HostEnvironment.without("10.255.255.1"));
    env.user().applySpec();
    edit(address("10.255.255.1"));
    env.operator().start();
    env.engine().run(Duration.ofMinutes(2));

    assertThat(status().trueCondition(ConditionType.STALLED).orElseThrow().message())
        .contains("Error while binding to 10.255.255.1", "CRITICAL (service)");
    ClusterStatus open = status();
    env.engine().run(Duration.ofMinutes(20));
    assertThat(status()).as("further crashes change nothing").isEqualTo(open);

    edit(address("any"));
    awaitCompleted();
  }

  @Test
  void sidecarThatCannotBePulledStopsAtFirstPodUntilRemoved() {
    env.operator().start();
    env.user().applySpec();
    awaitCompleted();
    List<Uid> before = pods();

    JsonObject sidecar =
        JsonObject.build().put("name", "x").put("image", "absent.example/x:1").build();
    edit(
        JsonObject.of("lifecycle", JsonObject.build().put("preflight", false).build())
            .with("podSpec", JsonObject.of("sidecars", JsonArray.of(sidecar))));
    env.engine().run(Duration.ofMinutes(20));

    assertThat(pods()).filteredOn(before::contains).hasSize(2);
    assertThat(status().trueCondition(ConditionType.DEGRADED).orElseThrow().message())
        .contains("absent.example/x:1");

    env.user().applySpec();
    awaitCompleted();
    assertThat(pods()).filteredOn(before::contains).hasSize(2);
  }

  @Test
  void correctedSidecarUnblocksNewOrderedCluster() {
    env.user().spec().podManagement("OrderedReady").sidecar("absent.example/x:1");
    env.operator().start();
    env.user().applySpec();
    env.engine().run(Duration.ofMinutes(5));
    assertThat(pods()).hasSize(1);

    removeSidecar();
    assertThat(pods()).hasSize(3);
  }

  @Test
  @Tag("full")
  void correctedSidecarUnblocksOrderedScaleUp() {
    createOrderedClusterThenAddSidecar(5);
    assertThat(pods()).hasSize(4);

    removeSidecar();
    assertThat(pods()).hasSize(5);
  }

  @Test
  @Tag("full")
  void orderedClusterRestartsItsFirstUnreadyPodFirst() {
    createOrderedClusterThenAddSidecar(3);
    env.user().delete("Pod", "demo-0-0");
    env.engine().run(Duration.ofMinutes(5));
    assertThat(env.user().pods()).filteredOn(pod -> !pod.pod().ready()).hasSize(2);

    removeSidecar();
  }

  private void createOrderedClusterThenAddSidecar(int size) {
    env.user().spec().podManagement("OrderedReady").preflight(false);
    env.operator().start();
    env.user().applySpec();
    awaitCompleted();
    env.user().spec().size(size).sidecar("absent.example/x:1");
    env.user().applySpec();
    env.engine().run(Duration.ofMinutes(5));
  }

  private void removeSidecar() {
    env.user().spec().sidecar("");
    env.user().applySpec();
    awaitCompleted();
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

  private void awaitCompleted() {
    env.engine().run(Duration.ofSeconds(10));
    assertThat(
            env.engine()
                .runUntil(
                    () -> status().phase().equals(Optional.of(ClusterPhase.COMPLETED)),
                    Duration.ofMinutes(10)))
        .as(status().phaseReason())
        .isTrue();
  }

  private List<Uid> pods() {
    return env.user().pods().stream().map(StoredObject::uid).toList();
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }
}
