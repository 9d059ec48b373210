package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.Pod;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rolling restart of an in-memory cluster while one of four pods is Pending. */
@SimulationTest
class IgnorablePodTest {
  private static final String PENDING = "demo-1-1";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7, MeshSettings.slow());

  @Test
  @Tag("full")
  void skipsPendingPodOnlyWithMaxIgnorablePods() {
    cluster.startOperator();
    want(15_000, 0);
    cluster.advance(Duration.ofMinutes(5));
    assertThat(ready()).hasSize(4);
    cluster.startTraffic();
    cluster.advance(Duration.ofMinutes(1));
    makePodPending();
    List<String> before = ready();

    want(20_000, 0);
    cluster.advance(Duration.ofMinutes(15));
    assertThat(ready()).as("without maxIgnorablePods").hasSize(3).isEqualTo(before);

    want(20_000, 1);
    cluster.await(() -> ready().stream().filter(pod -> !before.contains(pod)).count() == 3);
    cluster.advance(Duration.ofMinutes(10));

    assertThat(ready()).hasSize(3).doesNotContainAnyElementsOf(before);

    assertThat(cluster.records().written()).isPositive();
    assertThat(cluster.client().client().audit()).allMatch(AuditResult.Kept.class::isInstance);
  }

  /** The PVCs hold no data. They only serve to keep a pod Pending. */
  private void want(int files, int ignorable) {
    JsonObject spec = new SpecBuilder().size(4).racks(1).protoFdMax(files).build();
    JsonObject racks = spec.map("rackConfig").with("maxIgnorablePods", JsonValue.of(ignorable));
    JsonObject storage = new SpecBuilder().pvcs(true).build().map("storage");
    cluster.edit(it -> it.override(spec.with("rackConfig", racks).with("storage", storage)));
  }

  private void makePodPending() {
    ObjectKey claim =
        new ObjectKey(Kinds.PVC, SimulationEnvironment.CLUSTER.namespace(), "data-vol-" + PENDING);
    ObjectStatus unbound = new ObjectStatus.Fields(JsonObject.EMPTY);
    cluster
        .env()
        .kubernetes()
        .store()
        .updateStatus(StoreWriter.USER, claim, WriteCondition.ANY, unbound);
    cluster.deletePod(PENDING);
  }

  private List<String> ready() {
    return cluster.pods().stream().filter(Pod::ready).map(Pod::uid).toList();
  }
}
