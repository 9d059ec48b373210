package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Labels and volume sizes change without a restart, and a larger file waits for its volume. */
class InPlaceChangeTest {
  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(5), 300);
  private final OracleSet oracles = new OracleSet(env);
  private final SpecBuilder spec = env.user().spec().size(2).pvcs(true).label("old", "1");
  private final ObjectStore store = env.kubernetes().store();
  private List<Uid> first = List.of();

  @BeforeEach
  void create() {
    env.operator().start();
    apply();
    first = pods();
  }

  @AfterEach
  void endsCompleted() {
    assertThat(status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(status().problem(Category.REVISION)).isEmpty();
  }

  @Test
  void labelsAreAddedAndRemoved() {
    spec.withoutLabels().label("new", "2");
    apply();

    assertThat(pods()).hasSize(2).isEqualTo(first);
    assertThat(oracles.violations().all()).isEmpty();
    for (StoredObject pod : store.list(Kinds.POD)) {
      assertThat(pod.label("new")).contains("2");
      assertThat(pod.label("old")).isEmpty();
    }
  }

  @Test
  @Tag("full")
  void largerFileWaitsForTheCapacity() {
    expandSlowly();

    env.engine().run(Duration.ofMinutes(20));
    assertThat(pods()).doesNotContainAnyElementsOf(first);
    assertThat(oracles.violations().all()).isEmpty();
  }

  @Test
  @Tag("full")
  void largerFileAlsoWaitsForTheVolumesOfARemovedRack() {
    spec.racks(1);
    expandSlowly();

    env.kubernetes().delayVolumesBy(Duration.ZERO);
    env.engine().run(Duration.ofMinutes(30));
    assertThat(pods()).hasSize(2).doesNotContainAnyElementsOf(first);
    assertThat(oracles.violations().all()).isEmpty();
  }

  @Test
  void resumeDoesNotWaitForTheCapacityOfALargerFile() {
    spec.hibernated(true);
    apply();

    env.kubernetes().delayVolumesBy(Duration.ofMinutes(15));
    spec.hibernated(false).storageFactor(3);
    apply();
    assertThat(pods()).hasSize(2);
    assertThat(status().problem(Reason.WAITING_FOR_VOLUME_EXPANSION)).isPresent();

    env.engine().run(Duration.ofMinutes(20));
    assertThat(pods()).hasSize(2);
    assertThat(oracles.violations().all()).isEmpty();
  }

  @Test
  @Tag("full")
  void unfinishedExpansionCanBeReverted() {
    expandSlowly();

    spec.storageFactor(1);
    apply();
    assertThat(pods()).isEqualTo(first);
  }

  @Test
  void rolloutRestartIsReported() {
    JsonObject annotations =
        JsonObject.of(
            "kubectl.kubernetes.io/restartedAt",
            store.list(Kinds.POD).iterator().next().createdAt().plusSeconds(60).toString());
    JsonObject template = JsonObject.of("metadata", JsonObject.of("annotations", annotations));
    store.edit(
        StoreWriter.USER,
        store.list(Kinds.STATEFUL_SET).iterator().next().key(),
        WriteCondition.ANY,
        set -> set.overlaidBy(JsonObject.of("spec", JsonObject.of("template", template))));
    apply();

    assertThat(pods()).isEqualTo(first);
    assertThat(store.list(Kinds.EVENT))
        .filteredOn(event -> event.body().has("reason", "RolloutRestartIgnored"))
        .hasSize(1);
  }

  private void expandSlowly() {
    env.kubernetes().delayVolumesBy(Duration.ofMinutes(15));
    spec.storageFactor(3);
    apply();
    assertThat(pods()).isEqualTo(first);
    assertThat(status().problem(Reason.WAITING_FOR_VOLUME_EXPANSION).orElseThrow().message())
        .contains("data-vol-demo-0-0 has 10Gi of 30Gi");
  }

  private void apply() {
    env.user().applySpec();
    env.engine().run(Duration.ofMinutes(5));
  }

  private List<Uid> pods() {
    return env.user().pods().stream().map(StoredObject::uid).toList();
  }

  private ClusterStatus status() {
    return store.list(Kinds.CLUSTER).iterator().next().clusterStatus();
  }
}
