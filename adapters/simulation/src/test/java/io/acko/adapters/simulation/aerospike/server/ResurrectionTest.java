package io.acko.adapters.simulation.aerospike.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.info.Connections;
import io.acko.adapters.simulation.aerospike.info.InfoHandler;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that the model brings back deleted records and keeps system metadata as a real cluster
 * does. Every count was measured on 8.1.2 with the same node ids, keys and steps.
 */
class ResurrectionTest {
  private static final int RECORDS = 1_000;
  private static final String CREATE_INDEX =
      "sindex-create:namespace=test;set=demo;indexname=i1;bin=b;type=numeric";
  private static final String PUT_UDF =
      "udf-put:filename=a.lua;udf-type=LUA;content-len=8;content=cmV0dXJu;";
  private static final String TRUNCATE = "truncate-namespace:namespace=test";

  private final TestMesh lab = TestMesh.measured(2);

  @BeforeEach
  void fillThreeNodes() {
    start("A1", "A2", "A3");
    lab.fill("A2", RECORDS).reconcileRun(1_500);
  }

  @Test
  void restartBringsBackDeletedRecordsAndMigratesThem() {
    deleteAll();
    stop("A1");
    start("A1");

    assertThat(readable()).isEqualTo(670);
    assertThat(objects()).containsExactly(670, 328, 342);
  }

  @Test
  void laterRefillDoesNotRemoveResurrectedRecords() {
    deleteAll();
    stop("A1");
    start("A1");
    stop("A1");
    lab.mesh().wipe("A1/data");
    start("A1");

    assertThat(readable()).isEqualTo(670);
  }

  @Test
  void deletesAreCountedOnTheMasterUntilItRestarts() {
    deleteAll();
    assertThat(statistic("client_delete_success")).containsExactly("315", "340", "345");

    stop("A1");
    start("A1");
    assertThat(statistic("client_delete_success")).containsExactly("0", "340", "345");
  }

  @Test
  void returningNodeBringsBackRecordsDeletedInItsAbsence() {
    stop("A1");
    deleteAll();
    start("A1");

    assertThat(readable()).isEqualTo(670);
  }

  @Test
  void coldStartIgnoresPartitionsThatTheNodeHasDropped() {
    deleteAll();
    start("A4");
    stop("A1");
    start("A1");

    // On the real cluster, two more records came back on the other nodes.
    assertThat(objects().getFirst()).isEqualTo(492);
    assertThat(readable()).isBetween(492L, 494L);
  }

  @Test
  void recordsDeletedDuringRefillStayDeleted() {
    stop("A1");
    lab.mesh().wipe("A1/data");
    startWithoutMigrations("A1");
    deleteAll();
    assertThat(objects()).containsExactly(0, 342, 328);

    migrate();
    assertThat(objects()).containsExactly(0, 0, 0);
  }

  @Test
  void interruptedRefillLeavesDeletedRecordsOnReplicas() {
    stop("A1");
    lab.mesh().wipe("A1/data");
    startWithoutMigrations("A1");
    deleteAll();
    lab.stop("A1").reconcileRun(5_000);
    migrate();
    assertThat(readable()).isZero();
    assertThat(objects()).containsExactly(342, 328);

    stop("A2");
    assertThat(lab.readable("A3", RECORDS)).isEqualTo(328);
  }

  @Test
  void nodeThatMissedTruncationAppliesItOnReturn() {
    stop("A3");
    info("A1", TRUNCATE);
    start("A3");

    assertThat(objects()).containsExactly(0, 0, 0);
  }

  @Test
  void coldStartIgnoresTheTruncationMarksItAlreadyHas() {
    info("A1", TRUNCATE);
    restartAllWithoutMetadataOf("A2", "A3");

    assertThat(readable()).isEqualTo(315);
    assertThat(objects()).containsExactly(670, 0, 0);
    assertThat(statistic("truncate_lut")).map("0"::equals).containsExactly(true, false, false);
    assertThat(info("A1", "smd-show:module=truncate")).startsWith("test=");
  }

  @Test
  void metadataSurvivesIfOneNodeKeepsIt() {
    info("A2", CREATE_INDEX);
    info("A2", PUT_UDF);
    restartAllWithoutMetadataOf("A2", "A3");

    assertThat(info("A3", "sindex-list")).contains("i1");
    assertThat(info("A3", "udf-list")).contains("a.lua");
  }

  @Test
  void metadataIsLostIfNoNodeKeepsIt() {
    List.of(CREATE_INDEX, PUT_UDF, TRUNCATE).forEach(command -> info("A1", command));
    restartAllWithoutMetadataOf("A1", "A2", "A3");

    assertThat(info("A1", "sindex-list") + info("A1", "udf-list")).isEmpty();
    assertThat(info("A1", "smd-show:module=truncate")).isEqualTo("<empty>");
    assertThat(objects()).containsExactly(670, 658, 672);
  }

  @Test
  void indexDroppedWhileNodeIsAwayStaysDropped() {
    info("A1", CREATE_INDEX);
    stop("A3");
    info("A1", "sindex-delete:namespace=test;indexname=i1");
    start("A3");

    assertThat(info("A3", "sindex-list") + info("A1", "sindex-list")).isEmpty();
  }

  private void start(String... ids) {
    lab.startOnFiles(ids).reconcileRun(5_000).settle();
    lab.reconcileRun(100);
  }

  private void stop(String id) {
    lab.stop(id).reconcileRun(5_000).settle();
    lab.reconcileRun(100);
  }

  private void startWithoutMigrations(String id) {
    lab.startOnFiles(id);
    lab.running().forEach(server -> server.settings().service().set("migrate-threads", 0));
    lab.reconcileRun(5_000);
  }

  private void migrate() {
    lab.running()
        .forEach(
            server -> info(server.id().toString(), "set-config:context=service;migrate-threads=4"));
    lab.settle();
    lab.reconcileRun(100);
  }

  private void restartAllWithoutMetadataOf(String... ids) {
    lab.stop("A1", "A2", "A3").reconcileRun(5_000);
    List.of(ids).forEach(id -> lab.mesh().wipe(id + "/smd"));
    start("A1", "A2", "A3");
  }

  private void deleteAll() {
    for (int i = 0; i < RECORDS; i++) {
      assertThat(lab.through("A2").delete("", "key-" + i)).isInstanceOf(DataPath.Write.Acked.class);
    }
  }

  private long readable() {
    return lab.readable("A2", RECORDS);
  }

  private List<Integer> objects() {
    return statistic("objects").stream().map(Integer::valueOf).toList();
  }

  private List<String> statistic(String name) {
    return lab.running().stream()
        .map(server -> info(server.id().toString(), "namespace/test"))
        .map(text -> text.replaceFirst(".*?;" + name + "=([0-9]+);.*", "$1"))
        .toList();
  }

  private String info(String id, String command) {
    return new InfoHandler(lab.mesh(), lab.server(id), Connections.NONE).answer(command, lab.now());
  }
}
