package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.scenario.driver.FieldEdit;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Fails pods while a rolling restart gives the namespace {@code test} new storage on PVCs.
 *
 * <p>A client reads all its records every second. If a record is missing and later comes back, the
 * cluster has served while that record was on a stopped pod, and an update would have destroyed it.
 * The oracles of every simulation check that the cluster does not stop serving needlessly.
 */
@Tag("full")
@SimulationTest
class NewlyStoredNamespaceTest {
  private static final List<String> NAMESPACES = List.of("test", "other");
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int TIMEOUT_SECONDS = 1800;

  private final WhiteBoxCluster cluster =
      new WhiteBoxCluster(7, MeshSettings.migratingIn(Duration.ofMinutes(1)));

  /** The pods that stay in their init container when they are recreated. */
  private final Set<String> delayed = new TreeSet<>();

  private final Set<String> written = new TreeSet<>();
  private final Set<String> missing = new TreeSet<>();
  private final Set<String> cameBack = new TreeSet<>();
  private final Set<String> lossReports = new TreeSet<>();
  private List<String> podsBefore = List.of();
  private int size = 3;
  private int records = 48;

  /** How a namespace is stored before the edit. */
  enum Storage {
    ABSENT,
    MEMORY,
    COLD_START_EMPTY,
    OTHER_FILE,
    PVC
  }

  /** An edit that gives {@code test} its file on a PVC, and leaves {@code other} as it is. */
  enum Edit {
    ADD_BESIDE_STORED(Storage.ABSENT, Storage.PVC),
    ADD_BESIDE_MEMORY(Storage.ABSENT, Storage.MEMORY),
    MOVE(Storage.MEMORY, Storage.ABSENT),
    MOVE_BESIDE_STORED(Storage.MEMORY, Storage.PVC),
    END_COLD_START_EMPTY(Storage.COLD_START_EMPTY, Storage.ABSENT),
    END_COLD_START_EMPTY_BESIDE_STORED(Storage.COLD_START_EMPTY, Storage.PVC),
    RENAME_BESIDE_STORED(Storage.OTHER_FILE, Storage.PVC);

    private final Storage test;
    private final Storage other;

    Edit(Storage test, Storage other) {
      this.test = test;
      this.other = other;
    }
  }

  @ParameterizedTest
  @EnumSource
  void editAloneCausesNoOutageAndNoAlarm(Edit edit) {
    begin(edit);

    finish();

    assertThat(missing).isEmpty();
    assertThat(lossReports).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void firstPodStopsWhileTheSecondPodRestarts(Edit edit) {
    begin(edit);
    awaitRestart(2);

    stop("demo-0-2");

    assertNothingWasOverwritten();
  }

  @ParameterizedTest
  @EnumSource(names = {"ADD_BESIDE_STORED", "MOVE_BESIDE_STORED"})
  void firstPodStopsWhileItFillsTheSecondPod(Edit edit) {
    begin(edit);
    awaitRestart(2);
    awaitRejoin();

    stop("demo-0-2");

    assertNothingWasOverwritten();
  }

  @ParameterizedTest
  @EnumSource(names = {"ADD_BESIDE_STORED", "MOVE", "MOVE_BESIDE_STORED"})
  void firstPodStopsBeforeTheClusterIsStableAndAnotherPodRestarts(Edit edit) {
    begin(edit);
    awaitRestart(1);
    awaitRejoin();

    cluster.deletePod("demo-0-1");
    stop("demo-0-2");

    assertNothingWasOverwritten();
  }

  @ParameterizedTest
  @EnumSource(names = {"MOVE", "MOVE_BESIDE_STORED", "END_COLD_START_EMPTY"})
  void firstPodStopsWhileItFillsAPodWhoseServerHasCrashed(Edit edit) {
    begin(edit);
    awaitRestart(1);
    cluster.edit(spec -> spec.override(spec.build().with("paused", JsonValue.of(true))));
    awaitRejoin();
    pass(120);
    cluster.crashPod("demo-0-0");
    pass(2);
    awaitRejoin();

    stop("demo-0-2");

    cluster.edit(spec -> spec.override(spec.build().without("paused")));
    assertNothingWasOverwritten();
  }

  @ParameterizedTest
  @EnumSource(names = {"MOVE_BESIDE_STORED", "RENAME_BESIDE_STORED"})
  void restartingPodHasTheLastCopiesOfTheOtherNamespace(Edit edit) {
    begin(edit);
    delayed.add("demo-0-1");
    awaitRestart(2);

    loseVolume("demo-0-0");

    assertNothingWasOverwritten();
  }

  @ParameterizedTest
  @CsvSource({
    "ADD_BESIDE_STORED, 1, demo-0-2",
    "ADD_BESIDE_STORED, 2, demo-0-0",
    "MOVE_BESIDE_STORED, 2, demo-0-1"
  })
  void clusterServesWithoutAPodThatItDoesNotNeed(Edit edit, int restart, String pod) {
    begin(edit);
    awaitRestart(restart);
    awaitRejoin();

    stop(pod);

    assertThat(members()).hasSize(2);
    assertNothingWasOverwritten();
  }

  @ParameterizedTest
  @EnumSource(names = {"MOVE_BESIDE_STORED", "RENAME_BESIDE_STORED"})
  void firstPodStopsWhileTwoEmptiedPodsAreFilled(Edit edit) {
    begin(edit);
    awaitRestart(2);
    awaitRejoin();
    cluster.deletePod("demo-0-0");
    pass(3);
    awaitRejoin();

    stop("demo-0-2");

    assertNothingWasOverwritten();
  }

  @Test
  void twoPodsTakeTurnsWhileOnlyTheCanaryHasTheNewNamespace() {
    size = 2;
    begin(Edit.ADD_BESIDE_STORED);
    setCanary(true);
    awaitRestart(1);
    awaitRejoin();
    pass(120);
    stop("demo-0-1");
    records *= 2;
    pass(8);
    assertThat(written).contains("other" + (records - 1));

    delayed.remove("demo-0-1");
    stop("demo-0-0");

    setCanary(false);
    assertNothingWasOverwritten();
  }

  @Test
  void laterLossInMemoryDoesNotEndTheReportOfLostVolumes() {
    begin(Edit.ADD_BESIDE_MEMORY);
    finish();
    List<String> lost = List.of("demo-0-1", "demo-0-2");
    delayed.addAll(lost);
    lost.forEach(cluster::deletePod);
    pass(30);
    cluster.env().user().pods().stream()
        .filter(pod -> lost.contains(pod.key().name()))
        .flatMap(pod -> pod.pvcNames().stream())
        .forEach(pvc -> cluster.env().user().delete(Kinds.PVC, pvc));
    lost.forEach(cluster::deletePod);
    delayed.clear();
    awaitRejoin();
    assertThat(missing).anyMatch(key -> key.startsWith("test"));
    assertThat(namespacesInLossReport()).contains("test");

    cluster.deletePod("demo-0-0");
    finish();

    assertThat(namespacesInLossReport()).contains("test");
  }

  private List<String> namespacesInLossReport() {
    return cluster.status().operatorState().possibleDataLoss().orElseThrow().namespaces();
  }

  private void setCanary(boolean isOn) {
    FieldEdit canary = new FieldEdit("lifecycle.canary", JsonValue.of(isOn));
    cluster.edit(spec -> spec.override(canary.applyTo(spec.build())));
  }

  private void begin(Edit edit) {
    cluster
        .env()
        .kubernetes()
        .delayInitContainersUnless(pod -> !delayed.contains(pod.key().name()));
    JsonObject stored = cluster.spec().pvcs(true).size(size).namespaces(NAMESPACES).build();
    cluster.spec().override(with(stored, edit.test, edit.other));
    cluster.start();
    pass(8);
    podsBefore = cluster.podUids();
    cluster.edit(spec -> spec.override(with(stored, Storage.PVC, edit.other)));
  }

  private static JsonObject with(JsonObject spec, Storage test, Storage other) {
    List<JsonObject> stored = spec.map("aerospikeConfig").list("namespaces").maps();
    List<JsonObject> namespaces = new ArrayList<>(namespace(stored.getFirst(), test));
    namespaces.addAll(namespace(stored.getLast(), other));
    return new FieldEdit("aerospikeConfig.namespaces", JsonArray.of(namespaces)).applyTo(spec);
  }

  private static List<JsonObject> namespace(JsonObject stored, Storage storage) {
    JsonObject engine = stored.map("storage-engine");
    List<JsonObject> engines =
        switch (storage) {
          case ABSENT -> List.of();
          case MEMORY ->
              List.of(JsonObject.of("type", "memory").with("data-size", JsonValue.of(1L << 30)));
          case COLD_START_EMPTY -> List.of(engine.with("cold-start-empty", JsonValue.of(true)));
          case OTHER_FILE ->
              List.of(engine.overlaidBy(JsonObject.of("file", "/opt/aerospike/data/old.dat")));
          case PVC -> List.of(engine);
        };
    return engines.stream().map(one -> stored.with("storage-engine", one)).toList();
  }

  /** Waits until the operator has stopped this many of the original pods. */
  private void awaitRestart(int count) {
    passUntil(
        () -> cluster.podUids().stream().filter(podsBefore::contains).count() <= size - count);
  }

  /** Waits until the restarted pod is a member, and the operator has had time to see that. */
  private void awaitRejoin() {
    passUntil(() -> members().size() == size);
    pass(8);
  }

  private void stop(String pod) {
    delayed.add(pod);
    cluster.deletePod(pod);
    pass(90);
  }

  private void loseVolume(String pod) {
    cluster.env().user().pods().stream()
        .filter(one -> one.key().name().equals(pod))
        .flatMap(one -> one.pvcNames().stream())
        .forEach(pvc -> cluster.env().user().delete(Kinds.PVC, pvc));
    cluster.deletePod(pod);
    pass(90);
  }

  private void finish() {
    delayed.clear();
    pass(8);
    passUntil(() -> cluster.isTrue(ConditionType.READY));
  }

  private void assertNothingWasOverwritten() {
    finish();
    assertThat(cameBack).as("records that were missing and came back").isEmpty();
    assertThat(lossReports).doesNotContain("RecordsMayBeOverwritten");
    if (!missing.isEmpty()) {
      assertThat(lossReports).contains("RecordsMayBeLost");
    }
  }

  private void passUntil(BooleanSupplier condition) {
    for (int second = 0; !condition.getAsBoolean(); second++) {
      assertThat(second).as("%s", cluster.status().problems()).isLessThan(TIMEOUT_SECONDS);
      pass(1);
    }
  }

  private void pass(int seconds) {
    for (int second = 0; second < seconds; second++) {
      cluster.advance(SECOND);
      NAMESPACES.forEach(this::use);
      cluster.status().problems().stream()
          .map(problem -> problem.reason().text())
          .filter(reason -> reason.contains("MayBe"))
          .forEach(lossReports::add);
    }
  }

  private void use(String namespace) {
    long now = cluster.env().engine().now().toEpochMilli();
    members().stream()
        .flatMap(
            server -> cluster.env().aerospike().mesh().through(server, namespace, now).stream())
        .forEach(path -> IntStream.range(0, records).forEach(i -> use(path, namespace + i)));
  }

  /** Writes a record once, and reads it from then on. */
  private void use(DataPath path, String key) {
    if (!written.contains(key)) {
      if (path.write(key, "value", cluster.env().engine().now().toEpochMilli())
          instanceof DataPath.Write.Acked) {
        written.add(key);
      }
      return;
    }
    DataPath.Read read = path.read(key);
    if (read instanceof DataPath.Read.NotFound) {
      missing.add(key);
    } else if (read instanceof DataPath.Read.Found && missing.contains(key)) {
      cameBack.add(key);
    }
  }

  private List<Server> members() {
    return cluster.env().aerospike().mesh().running().stream()
        .filter(server -> server.clusterView().isMember())
        .toList();
  }
}
