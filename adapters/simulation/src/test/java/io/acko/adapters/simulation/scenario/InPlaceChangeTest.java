package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Labels and volume sizes change without a restart, and a larger file waits for its volume. */
@SimulationTest
class InPlaceChangeTest {
  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);
  private final SimulationEnvironment env = cluster.env();

  private final ObjectStore store = env.kubernetes().store();
  private List<String> first = List.of();

  @BeforeEach
  void create() {
    cluster.spec().size(2).pvcs(true).label("old", "1");
    cluster.create().advance(Duration.ofMinutes(5));
    first = cluster.podUids();
  }

  @AfterEach
  void endsCompleted() {
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(cluster.status().problem(Category.REVISION)).isEmpty();
  }

  @Test
  void labelsAreAddedAndRemoved() {
    apply(spec -> spec.withoutLabels().label("new", "2"));

    assertThat(cluster.podUids()).hasSize(2).isEqualTo(first);
    for (StoredObject pod : store.list(Kinds.POD)) {
      assertThat(pod.label("new")).contains("2");
      assertThat(pod.label("old")).isEmpty();
    }
  }

  @Test
  @Tag("full")
  void largerFileWaitsForTheCapacity() {
    expandSlowly();

    cluster.advance(Duration.ofMinutes(20));
    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(first);
  }

  @Test
  @Tag("full")
  void largerFileAlsoWaitsForTheVolumesOfARemovedRack() {
    cluster.spec().racks(1);
    expandSlowly();

    env.kubernetes().delayVolumesBy(Duration.ZERO);
    cluster.advance(Duration.ofMinutes(30));
    assertThat(cluster.podUids()).hasSize(2).doesNotContainAnyElementsOf(first);
  }

  @Test
  @Tag("full")
  void resumeDoesNotWaitForTheCapacityOfALargerFile() {
    apply(spec -> spec.hibernated(true));

    env.kubernetes().delayVolumesBy(Duration.ofMinutes(15));
    apply(spec -> spec.hibernated(false).storageFactor(3));
    assertThat(cluster.podUids()).hasSize(2);
    assertThat(cluster.status().problem(Reason.WAITING_FOR_VOLUME_EXPANSION)).isPresent();

    cluster.advance(Duration.ofMinutes(20));
    assertThat(cluster.podUids()).hasSize(2);
  }

  @Test
  @Tag("full")
  void unfinishedExpansionCanBeReverted() {
    expandSlowly();

    apply(spec -> spec.storageFactor(1));
    assertThat(cluster.podUids()).isEqualTo(first);
  }

  @Test
  void rolloutRestartIsReported() {
    // This oracle compares the pods with the template, whose edit the operator rightly ignores.
    cluster.expectViolations("StatusAccuracyOracle");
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
    cluster.advance(Duration.ofMinutes(5));

    assertThat(cluster.podUids()).isEqualTo(first);
    assertThat(cluster.events("RolloutRestartIgnored")).hasSize(1);
  }

  private void expandSlowly() {
    env.kubernetes().delayVolumesBy(Duration.ofMinutes(15));
    apply(spec -> spec.storageFactor(3));
    assertThat(cluster.podUids()).isEqualTo(first);
    assertThat(
            cluster.status().problem(Reason.WAITING_FOR_VOLUME_EXPANSION).orElseThrow().message())
        .contains("data-vol-demo-0-0 has 10Gi of 30Gi");
  }

  private void apply(Consumer<SpecBuilder> change) {
    cluster.edit(change).advance(Duration.ofMinutes(5));
  }
}
