package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.failure.Advice;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fills a namespace on simulated servers, and then adds room. */
@SimulationTest
class FullNamespaceTest {
  private static final long MIB = 1L << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final SimulationEnvironment env = cluster.env();

  @Test
  void reportsStopWritesWithin15SecondsAndAcceptsLargerDataSize() {

    start(JsonObject.EMPTY);
    env.aerospike().mesh().setRecordBytes(19 * MIB);
    cluster.await(
        () ->
            cluster.client().client().write("probe", "x", env.engine().now().toEpochMilli())
                instanceof DataPath.Write.Rejected);

    cluster.advance(Duration.ofSeconds(15));

    assertThat(stopWrites()).contains("DataUsedPct");
    assertThat(cluster.status().trueCondition(ConditionType.READY)).isEmpty();
    requireIdle();
    addRoom("data-size", 4096 * MIB);
  }

  /** As on server 8.1.2, where a 256 MiB file took no more records at 69.6%. */
  @Test
  @Tag("full")
  void reportsFileWithoutFreeBlocksAndAcceptsLargerFilesize() {
    cluster.spec().pvcs(true);
    start(JsonObject.build().put("filesize", 128 * MIB).build());
    env.aerospike().mesh().setRecordBytes(3 * MIB / 2);

    cluster.advance(Duration.ofSeconds(15));

    assertThat(cluster.client().client().write("probe", "x", env.engine().now().toEpochMilli()))
        .isInstanceOf(DataPath.Write.Rejected.class);
    assertThat(stopWrites()).isEmpty();
    cluster.advance(Duration.ofSeconds(15));
    assertThat(stopWrites()).contains("OutOfFreeBlocks");
    addRoom("filesize", 1024 * MIB);
  }

  @Test
  @Tag("full")
  void fullClusterWithRefillAcceptsLargerFilesize() {
    cluster.spec().pvcs(true).refill(true);
    start(JsonObject.build().put("filesize", 128 * MIB).build());
    env.aerospike().mesh().setRecordBytes(3 * MIB / 2);
    cluster.client().client().write("probe", "x", env.engine().now().toEpochMilli());
    cluster.advance(Duration.ofSeconds(15));
    assertThat(cluster.status().operatorState().disruption().outOfBlocks().get("test")).hasSize(2);
    requireIdle();

    addRoom("filesize", 1024 * MIB);

    assertThat(cluster.status().operatorState().disruption().outOfBlocks()).isEmpty();
  }

  @ParameterizedTest
  @Tag("full")
  @CsvSource({
    "true, 72, spec.size",
    "true, 72, filesize",
    "false, 72, spec.size",
    "false, 60, data-size"
  })
  void oneAdvisedEditEndsAllProblems(boolean pvcs, int percentFull, String setting) {
    cluster.withTimeout(TIMEOUT);
    cluster
        .spec()
        .size(3)
        .pvcs(pvcs)
        .storageFactor(25)
        .storageEngine(JsonObject.build().put(pvcs ? "filesize" : "data-size", 4096 * MIB).build());
    cluster.create().awaitReady();
    BulkFill.to(env, percentFull);
    cluster.advance(Duration.ofMinutes(4));
    assertThat(roomAdvice()).singleElement().asString().contains(setting + " to ");
    int value =
        Integer.parseInt(roomAdvice().getFirst().replaceAll(".*" + setting + " to (\\d+).*", "$1"));

    cluster.edit(
        spec -> {
          if (setting.equals("spec.size")) {
            spec.size(value);
          } else {
            spec.storageEngine(JsonObject.build().put(setting, value * MIB).build());
          }
        });
    cluster.await(() -> roomAdvice().contains(Advice.AWAIT_CHANGE.text()));
    Set<String> shown = new TreeSet<>();
    cluster.await(
        () -> {
          shown.addAll(roomAdvice());
          return Headline.of(cluster.status()).state() == Headline.State.HEALTHY;
        });

    assertThat(shown).allMatch(action -> action.startsWith("wait"));
  }

  private List<String> roomAdvice() {
    return cluster.status().problems().stream()
        .filter(Problem::lacksRoom)
        .map(problem -> problem.advice().text())
        .distinct()
        .toList();
  }

  private void start(JsonObject storageEngine) {
    cluster.withTimeout(TIMEOUT);
    cluster.spec().size(2).storageEngine(storageEngine);
    cluster.create();
    cluster.await(() -> cluster.isTrue(ConditionType.READY));
    cluster.client().fill();
    cluster.advance(Duration.ofMinutes(2));
  }

  private void requireIdle() {
    long calls = cluster.apiWrites();
    cluster.advance(Duration.ofMinutes(5));
    assertThat(cluster.apiWrites()).isEqualTo(calls);
  }

  private void addRoom(String parameter, long bytes) {
    cluster.edit(spec -> spec.storageEngine(JsonObject.build().put(parameter, bytes).build()));
    cluster.await(() -> cluster.isTrue(ConditionType.READY));
    assertThat(stopWrites()).isEmpty();
    assertThat(cluster.client().missing()).isZero();
  }

  private Optional<String> stopWrites() {
    return cluster.status().trueCondition(ConditionType.STOP_WRITES).map(Condition::reason);
  }
}
