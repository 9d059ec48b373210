package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.failure.Advice;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades three pods whose files hold truncated records. */
@SimulationTest
@Tag("full")
class ReturningRecordsTest {
  private static final long FILE_BYTES = 1L << 30;
  private static final int RECORDS_PER_PERCENT = 45;
  private static final Duration SETTLING = Duration.ofMinutes(5);

  /** Enough partitions for even shares, and few enough for a fast test. */
  private static final int PARTITIONS = 128;

  private final WhiteBoxCluster cluster =
      new WhiteBoxCluster(
          7,
          new MeshSettings(
              PARTITIONS, MeshSettings.fast().timings(), MigrationRate.measured(PARTITIONS)));
  private final SimulationEnvironment env = cluster.env();

  @Test
  void upgradeWaitsAfterTheTruncationOfAFullNamespace() {
    start();
    write("kept", 30);
    write("old", 45);
    assertThat(problem(Reason.DATA_USED_PCT).message()).doesNotContain("deleted records");
    truncate("old");
    List<String> before = cluster.podUids();

    upgrade();

    assertThat(cluster.podUids()).isEqualTo(before);
    assertThat(problem(Reason.INSUFFICIENT_CAPACITY).message())
        .contains("deleted records return", "estimate");
  }

  @Test
  void podThatReturnsTooFullStopsTheUpgradeUntilTheCommandInTheStatusIsRun() {
    cluster.spec().keep(true);
    start();
    write("kept", 33);
    write("old", 22);
    truncate("old");
    // The new records hide how many were truncated.
    write("new", 22);
    List<String> before = cluster.podUids();

    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.9"));
    cluster.await(() -> cluster.status().problem(Reason.DATA_USED_PCT).isPresent());
    Problem early = problem(Reason.DATA_USED_PCT);
    assertThat(cluster.status().trueCondition(ConditionType.MIGRATION_COMPLETE)).isEmpty();
    cluster.advance(SETTLING);

    Problem full = problem(Reason.DATA_USED_PCT);
    assertThat(early.message()).contains("demo-0-2 has brought deleted records back");
    assertThat(early.advice()).isEqualTo(full.advice());
    assertThat(cluster.podUids()).filteredOn(before::contains).hasSize(2);
    assertThat(full.message()).contains("demo-0-2 has brought deleted records back");

    cluster
        .patch(full.advice().command().orElseThrow().replaceAll(".* -p '(.*)'", "$1"))
        .awaitReady();

    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(before);
    assertThat(cluster.client().missing()).isZero();
  }

  @Test
  void acceptedUpgradeFinishesByItselfIfTheOperatorRepeatsTheTruncation() {
    env.user().acceptReturnOfDeletes();
    start();
    write("kept", 33);
    write("old", 22);
    truncate("old");
    write("new", 22);
    List<String> before = cluster.podUids();

    upgrade();
    cluster.awaitReady();

    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(before);
    assertThat(cluster.client().missing()).isZero();
  }

  @Test
  void oneEditOfTheSettingsIsEnoughIfNoPodCanBeAdded() {
    cluster.spec().keep(true);
    cluster.env().kubernetes().setNodes(List.of("host-a", "host-b", "host-c"));
    start();
    write("kept", 33);
    write("old", 22);
    truncate("old");
    write("new", 22);
    upgrade();
    Advice advice = problem(Reason.DATA_USED_PCT).advice();
    assertThat(advice.action()).contains("set filesize", "onPlannedRestart to Refill");

    cluster.follow(advice).awaitReady();

    assertThat(cluster.status().problems()).noneMatch(Problem::lacksRoom);
    assertThat(cluster.client().missing()).isZero();
  }

  private void start() {
    cluster
        .spec()
        .size(3)
        .pvcs(true)
        .storageEngine(JsonObject.build().put("filesize", FILE_BYTES).build());
    cluster.create().awaitReady();
    // Each node holds two thirds of the records.
    env.aerospike().mesh().setRecordBytes(FILE_BYTES / 100 / (RECORDS_PER_PERCENT * 2 / 3));
    cluster.client().fill();
  }

  private void write(String set, int percent) {
    DataPath path = cluster.client().connection().orElseThrow();
    for (int key = 0; key < percent * RECORDS_PER_PERCENT; key++) {
      path.write(set, "key-" + key, "value", env.engine().now().toEpochMilli());
    }
    cluster.advance(SETTLING);
  }

  private void truncate(String set) {
    env.aerospike().info(env.user().pods().getFirst().key(), "truncate:namespace=test;set=" + set);
    cluster.advance(SETTLING);
  }

  private void upgrade() {
    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.9")).advance(SETTLING);
  }

  private Problem problem(Reason reason) {
    assertThat(cluster.status().problems()).extracting(Problem::reason).contains(reason);
    return cluster.status().problem(reason).orElseThrow();
  }
}
