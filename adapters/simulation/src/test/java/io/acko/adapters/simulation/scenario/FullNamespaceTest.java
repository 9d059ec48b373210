package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fills a namespace on simulated servers, and then adds room. */
class FullNamespaceTest {
  private static final long MIB = 1L << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  private final SimulationEnvironment env =
      new SimulationEnvironment(new Seed(7), 300, MeshSettings.fast());
  private final ClientLoad load = new ClientLoad(env, "test", 40, TIMEOUT, "load");

  @Test
  void reportsStopWritesWithin15SecondsAndAcceptsLargerDataSize() {
    OracleSet oracles = new OracleSet(env);
    start(JsonObject.EMPTY);
    env.aerospike().mesh().setRecordBytes(19 * MIB);
    await(
        () ->
            load.client().write("probe", "x", env.engine().now().toEpochMilli())
                instanceof DataPath.Write.Rejected);

    env.engine().run(Duration.ofSeconds(15));

    assertThat(stopWrites()).contains("DataUsedPct");
    assertThat(status().trueCondition(ConditionType.READY)).isEmpty();
    requireIdle();
    addRoom("data-size", 4096 * MIB);
    assertThat(oracles.violations().all()).isEmpty();
  }

  /** As on server 8.1.2, where a 256 MiB file took no more records at 69.6%. */
  @Test
  @Tag("full")
  void reportsFileWithoutFreeBlocksAndAcceptsLargerFilesize() {
    env.user().spec().pvcs(true);
    start(JsonObject.build().put("filesize", 128 * MIB).build());
    env.aerospike().mesh().setRecordBytes(3 * MIB / 2);

    env.engine().run(Duration.ofSeconds(15));

    assertThat(load.client().write("probe", "x", env.engine().now().toEpochMilli()))
        .isInstanceOf(DataPath.Write.Rejected.class);
    assertThat(stopWrites()).isEmpty();
    env.engine().run(Duration.ofSeconds(15));
    assertThat(stopWrites()).contains("OutOfFreeBlocks");
    addRoom("filesize", 1024 * MIB);
  }

  @Test
  @Tag("full")
  void fullClusterWithRefillAcceptsLargerFilesize() {
    env.user().spec().pvcs(true).refill(true);
    start(JsonObject.build().put("filesize", 128 * MIB).build());
    env.aerospike().mesh().setRecordBytes(3 * MIB / 2);
    load.client().write("probe", "x", env.engine().now().toEpochMilli());
    env.engine().run(Duration.ofSeconds(15));
    assertThat(status().operatorState().disruption().outOfBlocks().get("test")).hasSize(2);
    requireIdle();

    addRoom("filesize", 1024 * MIB);

    assertThat(status().operatorState().disruption().outOfBlocks()).isEmpty();
  }

  private void start(JsonObject storageEngine) {
    env.user().spec().size(2).storageEngine(storageEngine);
    env.operator().start();
    env.user().applySpec();
    await(() -> status().trueCondition(ConditionType.READY).isPresent());
    load.fill();
    env.engine().run(Duration.ofMinutes(2));
  }

  private void requireIdle() {
    long calls = env.kubernetes().api().calls();
    env.engine().run(Duration.ofMinutes(5));
    assertThat(env.kubernetes().api().calls()).isEqualTo(calls);
  }

  private void addRoom(String parameter, long bytes) {
    env.user().spec().storageEngine(JsonObject.build().put(parameter, bytes).build());
    env.user().applySpec();
    await(() -> status().trueCondition(ConditionType.READY).isPresent());
    assertThat(stopWrites()).isEmpty();
    assertThat(load.missing()).isZero();
  }

  private void await(BooleanSupplier done) {
    assertThat(env.engine().runUntil(done::getAsBoolean, TIMEOUT))
        .as(() -> status().phaseReason())
        .isTrue();
  }

  private Optional<String> stopWrites() {
    return status().trueCondition(ConditionType.STOP_WRITES).map(Condition::reason);
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }
}
