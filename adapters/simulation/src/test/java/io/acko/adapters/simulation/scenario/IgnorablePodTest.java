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

/** A rolling restart of an in-memory cluster while one of four pods is Pending. */
class IgnorablePodTest {
  private static final String PENDING = "demo-1-1";

  private final SimulationEnvironment env =
      new SimulationEnvironment(new Seed(7), 300, MeshSettings.slow());
  private final OracleSet oracles = new OracleSet(env);
  private final ClientLoad load = new ClientLoad(env);
  private final DurabilityOracle acknowledged = oracles.checkDurability(env, load.client());

  @Test
  void skipsPendingPodOnlyWithMaxIgnorablePods() {
    env.operator().start();
    want(15_000, 0);
    env.engine().run(Duration.ofMinutes(5));
    assertThat(ready()).hasSize(4);
    load.begin();
    env.engine().run(Duration.ofMinutes(1));
    makePodPending();
    List<Uid> before = ready();

    want(20_000, 0);
    env.engine().run(Duration.ofMinutes(15));
    assertThat(ready()).as("without maxIgnorablePods").hasSize(3).isEqualTo(before);
    assertThat(oracles.violations().all()).isEmpty();

    want(20_000, 1);
    env.engine()
        .runUntil(
            () -> ready().stream().filter(pod -> !before.contains(pod)).count() == 3,
            Duration.ofHours(1));
    env.engine().run(Duration.ofMinutes(10));

    assertThat(ready())
        .as("%s", env.user().cluster().orElseThrow().clusterStatus().phaseReason())
        .hasSize(3)
        .doesNotContainAnyElementsOf(before);
    assertThat(load.client().acknowledged()).isPositive();
    acknowledged.requireAll();
    assertThat(oracles.violations().all()).isEmpty();
  }

  /** The PVCs hold no data. They only serve to keep a pod Pending. */
  private void want(int files, int ignorable) {
    JsonObject spec = new SpecBuilder().size(4).racks(1).protoFdMax(files).build();
    JsonObject racks = spec.map("rackConfig").with("maxIgnorablePods", JsonValue.of(ignorable));
    JsonObject storage = new SpecBuilder().pvcs(true).build().map("storage");
    env.user().spec().override(spec.with("rackConfig", racks).with("storage", storage));
    env.user().applySpec();
  }

  private void makePodPending() {
    ObjectKey claim =
        new ObjectKey(Kinds.PVC, SimulationEnvironment.CLUSTER.namespace(), "data-vol-" + PENDING);
    ObjectStatus unbound = new ObjectStatus.Fields(JsonObject.EMPTY);
    env.kubernetes().store().updateStatus(StoreWriter.USER, claim, WriteCondition.ANY, unbound);
    env.user().delete(Kinds.POD, PENDING);
  }

  private List<Uid> ready() {
    return env.user().pods().stream()
        .filter(pod -> pod.pod().ready() && !pod.terminating())
        .map(StoredObject::uid)
        .toList();
  }
}
