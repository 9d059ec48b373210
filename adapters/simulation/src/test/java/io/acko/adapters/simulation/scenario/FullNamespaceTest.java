package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.failure.Advice;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    "true, 72, 8, raise spec.size to",
    "true, 72, 3, set filesize to",
    "false, 72, 8, raise spec.size to",
    "false, 60, 3, data-size to"
  })
  void printedCommandEndsAllProblems(boolean pvcs, int percentFull, int machines, String action) {
    startOn(machines, pvcs);
    List<Advice> shown = fillTo(percentFull);

    assertThat(shown).extracting(Advice::action).last().asString().contains(action);
    assertThat(shown).allMatch(advice -> advice.action().contains(action));
    requireIdle();
    cluster.follow(firstAdvice());
    cluster.await(() -> roomAdvice().contains(Advice.AWAIT_CHANGE));
    assertThat(adviceUntil(this::isHealthy)).allMatch(advice -> advice.action().startsWith("wait"));
  }

  @Test
  @Tag("full")
  void oneSpareMachineEndsTheOutageWithoutARestart() {
    startOn(4, /* pvcs= */ true);
    fillTo(72);
    List<String> before = cluster.podUids();

    cluster.follow(firstAdvice());
    cluster.await(() -> stopWrites().isEmpty());

    assertThat(cluster.podUids()).hasSize(4).containsAll(before);
    cluster.await(() -> !firstAdvice().awaitsChange());
    assertThat(firstAdvice().action()).contains("set filesize to");
  }

  @ParameterizedTest
  @Tag("full")
  @ValueSource(ints = {3, 4})
  void scaleUpWithoutMachinesIsGivenUpWithThePrintedCommand(int machines) {
    startOn(machines, /* pvcs= */ true);
    fillTo(72);

    // The spare machine, if there is one, goes to the first new pod.
    List<String> later = List.of("demo-0-4", "demo-0-5", "demo-0-6");
    later.forEach(pod -> env.kubernetes().setSchedulable(pod, false));
    cluster.edit(spec -> spec.override(spec.build().with("size", JsonValue.of(7))));
    cluster.await(() -> env.user().pods().size() == machines + 1);
    assertThat(adviceFor(Duration.ofMinutes(5))).noneMatch(Advice::awaitsChange);
    assertThat(firstAdvice().action()).contains("cannot finish", "lower spec.size to " + machines);

    cluster.follow(firstAdvice());
    cluster.await(() -> cluster.pods().size() == machines && isHealthy());
  }

  @Test
  @Tag("full")
  void warningAdvisesMorePodsOnceThereAreMachines() {
    startOn(3, /* pvcs= */ true);
    fillTo(60);
    assertThat(firstAdvice().action()).contains("set filesize");

    provide(8);
    cluster.advance(Duration.ofMinutes(4));

    assertThat(firstAdvice().action()).startsWith("raise spec.size");
  }

  /** Starts three pods, each on its own machine. The volume has little room for a larger file. */
  private void startOn(int machines, boolean pvcs) {
    provide(machines);
    cluster.withTimeout(TIMEOUT);
    cluster
        .spec()
        .size(3)
        .pvcs(pvcs)
        .storageEngine(JsonObject.build().put(pvcs ? "filesize" : "data-size", 4096 * MIB).build());
    JsonObject spec = cluster.spec().build();
    JsonObject spread = spec.map("podSpec").with("multiPodPerHost", JsonValue.of(false));
    cluster.spec().override(spec.with("podSpec", spread));
    cluster.create().awaitReady();
  }

  private void provide(int machines) {
    env.kubernetes().setNodes(IntStream.range(0, machines).mapToObj(i -> "host-" + i).toList());
  }

  /** Returns all advice that the status shows meanwhile. */
  private List<Advice> fillTo(int percent) {
    BulkFill.to(env, percent);
    return adviceFor(Duration.ofMinutes(4));
  }

  private List<Advice> adviceFor(Duration time) {
    Duration end = cluster.elapsed().plus(time);
    return adviceUntil(() -> cluster.elapsed().compareTo(end) >= 0);
  }

  private List<Advice> adviceUntil(BooleanSupplier end) {
    Set<Advice> shown = new LinkedHashSet<>();
    cluster.await(
        () -> {
          shown.addAll(roomAdvice());
          return end.getAsBoolean();
        });
    return List.copyOf(shown);
  }

  private Advice firstAdvice() {
    return Headline.of(cluster.status()).advice().orElseThrow();
  }

  private boolean isHealthy() {
    return Headline.of(cluster.status()).state() == Headline.State.HEALTHY;
  }

  private List<Advice> roomAdvice() {
    return cluster.status().problems().stream()
        .filter(Problem::lacksRoom)
        .map(Problem::advice)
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
