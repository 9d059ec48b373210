package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One of four pods stays Pending, and the others, which keep all in memory, are to be rolled. */
class IgnorablePodTest {
  private static final String PENDING = "demo-1-1";

  private final SimulationEnvironment stage =
      new SimulationEnvironment(new Seed(7), 300, MeshSettings.slow());
  private final OracleSet jury = new OracleSet(stage);
  private final ClientLoad load = new ClientLoad(stage);
  private final DurabilityOracle acknowledged = jury.judge(stage, load.client());

  @Test
  void aRollGoesPastAPendingPodOnlyWithLeaveAndLosesNoWrite() {
    stage.operator().start();
    want(15_000, 0);
    stage.world().run(Duration.ofMinutes(5));
    assertThat(ready()).hasSize(4);
    load.begin();
    stage.world().run(Duration.ofMinutes(1));
    strand();
    List<Uid> before = ready();

    want(20_000, 0);
    stage.world().run(Duration.ofMinutes(15));
    assertThat(ready()).as("without leave").hasSize(3).isEqualTo(before);
    assertThat(jury.findings().all()).isEmpty();

    want(20_000, 1);
    stage
        .world()
        .runUntil(
            () -> ready().stream().filter(pod -> !before.contains(pod)).count() == 3,
            Duration.ofHours(1));
    stage.world().run(Duration.ofMinutes(10));

    assertThat(ready())
        .as("%s", stage.user().cluster().orElseThrow().clusterStatus().phaseReason())
        .hasSize(3)
        .doesNotContainAnyElementsOf(before);
    assertThat(load.client().acknowledged()).isPositive();
    acknowledged.requireAll();
    // Availability knows of no leave: it objects to each of the three, and nobody else to any.
    assertThat(jury.findings().all())
        .allMatch(
            found ->
                found.oracle().equals("AvailabilityOracle")
                    && found.message().contains(PENDING + "=not ready"));
  }

  /** The claims hold no records: they are there to keep a pod from being scheduled. */
  private void want(int files, int ignorable) {
    JsonObject spec = new SpecBuilder().size(4).racks(1).files(files).spec();
    JsonObject racks = spec.map("rackConfig").with("maxIgnorablePods", JsonValue.of(ignorable));
    JsonObject storage = new SpecBuilder().claims(true).spec().map("storage");
    stage.user().sheet().whole(spec.with("rackConfig", racks).with("storage", storage));
    stage.user().applySheet();
  }

  private void strand() {
    ObjectKey claim =
        new ObjectKey(
            Kinds.CLAIM, SimulationEnvironment.CLUSTER.namespace(), "data-vol-" + PENDING);
    ObjectStatus unbound = new ObjectStatus.Fields(JsonObject.EMPTY);
    stage.kubernetes().store().updateStatus(StoreWriter.USER, claim, WriteCondition.ANY, unbound);
    stage.user().delete(Kinds.POD, PENDING);
  }

  private List<Uid> ready() {
    return stage.user().pods().stream()
        .filter(pod -> pod.pod().ready() && !pod.terminating())
        .map(StoredObject::uid)
        .toList();
  }
}
