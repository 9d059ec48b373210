package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.pod.PortState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes last beside small disturbances, and no such disturbance costs a live record. */
@SimulationTest
class BusyClusterScenarioTest {
  private static final String POD = "demo-0-1";
  private static final String OTHER = "demo-0-0";
  private static final String SET = "own";
  private static final String IMAGE = "aerospike:ce-8.1.2.6";
  private static final Duration SETTLED = Duration.ofMinutes(3);
  private static final int RECORDS = 100;

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(/* seed= */ 5, MeshSettings.slow());
  private final List<String> log = new ArrayList<>();

  enum SecondFailure {
    CRASH,
    DELETION,
    ISOLATION
  }

  @BeforeEach
  void createCluster() {
    cluster.spec().pvcs(true);
    cluster.create().awaitReady().writeRecords(RECORDS).advance(SETTLED);
    cluster.deleteRecords(RECORDS / 2).advance(SETTLED);
    cluster.env().aerospike().agents().onLog((_, line) -> log.add(line));
  }

  @ParameterizedTest(name = "after {0} s")
  @ValueSource(ints = {2, 11})
  void podThatIsDeletedSoonAfterAStallRefutesItsDoubtFirst(int seconds) {
    timeOutDeletesOnAllPodsBut(OTHER);

    cluster.advance(Duration.ofSeconds(seconds)).deletePod(POD).advance(SETTLED).awaitReady();

    assertDeletesHaveLasted();
    assertThat(outlook()).isEqualTo("would stay deleted");
  }

  @Test
  void plannedRestartWaitsWhileDeletesKeepTimingOut() {
    List<String> before = cluster.podUids();
    timeOutDeletesOnAllPodsBut(OTHER);
    cluster.edit(spec -> spec.image(IMAGE));
    for (int second = 0; second < 30; second++) {
      timeOutDeletesOnAllPodsBut(OTHER);
      cluster.advance(Duration.ofSeconds(1));
    }

    assertThat(cluster.podUids()).isEqualTo(before);
    assertThat(cluster.status().phaseReason()).contains("its agent is checking");
    assertThat(cluster.status().problems()).noneMatch(Problem::needsPerson);
    cluster.advance(SETTLED).awaitReady();
    assertDeletesHaveLasted();
  }

  @Test
  void recordThatALateDeleteHasLeftOnlyOnItsMasterSurvivesTheRestart() {
    String key = timeOutDeletesOnAllPodsBut(OTHER).getFirst();
    cluster.advance(Duration.ofMillis(1_400));
    assertThat(path().write(SET, key, "newer", now())).isInstanceOf(DataPath.Write.Acked.class);
    path().deliverLateDelete(SET, key);
    cluster.advance(SETTLED);
    assertThat(outlook())
        .matches("could return, because a delete has timed out on demo-0-[12], and .*");
    assertThat(cluster.status().problems()).isEmpty();

    cluster.edit(spec -> spec.image(IMAGE));
    cluster.await(() -> cluster.status().problem(Reason.DELETED_RECORDS_WOULD_RETURN).isPresent());
    cluster.env().user().allowDataLoss(List.of("test:deletes"));
    cluster.advance(SETTLED.multipliedBy(4));

    assertThat(cluster.status().pendingRestartPods()).isEmpty();
    assertThat(path().read(SET, key)).isInstanceOf(DataPath.Read.Found.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"UNRESOLVED", "REFUSED", "SILENT"})
  void waitingPodOutlastsAShortNetworkFault(PortState failure) {
    cluster.crashPod(POD);
    mesh().disturbances().failConnections(failure, now() + 25_000);

    cluster.advance(SETTLED).awaitReady();

    assertDeletesHaveLasted();
  }

  @Test
  void serverThatHasLoadedItsFilesWithoutANetworkIsRestartedOnce() {
    loadFilesWithoutNetwork(SETTLED.multipliedBy(3));

    cluster.advance(SETTLED.multipliedBy(4)).awaitReady();

    assertThat(log).filteredOn(line -> line.contains("keeps its records")).hasSize(1);
    assertThat(cluster.status().problems()).isEmpty();
    assertThat(cluster.deletes().returned()).isZero();
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void podThatIsKilledWhileItIsFilledStartsEmptyAgain() {
    awaitFill();
    cluster.deleteRecords(RECORDS / 4).writeRecords(RECORDS).crashPod(POD);

    cluster.advance(SETTLED.multipliedBy(2)).awaitReady();

    assertDeletesHaveLasted();
  }

  static Stream<Arguments> secondFailures() {
    return Stream.of(SecondFailure.values())
        .flatMap(
            failure -> Stream.of(0, 2, 10, 25, 60).map(second -> Arguments.of(failure, second)));
  }

  @ParameterizedTest(name = "{0} after {1} s")
  @MethodSource("secondFailures")
  @Tag("full")
  void secondFailureAfterACrashDuringAFillLosesNoRecord(SecondFailure failure, int seconds) {
    awaitFill();
    cluster.writeRecords(RECORDS).advance(Duration.ofSeconds(2)).crashPod(POD);

    failOtherPod(failure, seconds);
  }

  @ParameterizedTest(name = "{0} after {1} s")
  @MethodSource("secondFailures")
  @Tag("full")
  void secondFailureBesideARetainedWitnessLosesNoRecord(SecondFailure failure, int seconds) {
    loadFilesWithoutNetwork(Duration.ofSeconds(70));
    cluster.crashPod(POD);

    failOtherPod(failure, seconds);
  }

  private void failOtherPod(SecondFailure failure, int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
    switch (failure) {
      case CRASH -> cluster.crashPod(OTHER);
      case DELETION -> cluster.deletePod(OTHER);
      case ISOLATION -> cluster.isolatePod(OTHER, Duration.ofMinutes(1));
    }
    cluster.advance(SETTLED.multipliedBy(3)).awaitReady();

    assertThat(cluster.records().lost()).isZero();
  }

  /** Lets the pod start empty, and returns while its first records arrive. */
  private void awaitFill() {
    cluster
        .crashPod(POD)
        .await(
            () ->
                server(POD)
                    .filter(Server::isRunning)
                    .filter(Server::hasMigrationsLeft)
                    .isPresent());
    cluster.advance(Duration.ofSeconds(3));
    assertThat(server(POD).orElseThrow().hasMigrationsLeft()).isTrue();
  }

  /** Crashes the pod, and keeps its agent and its next server from the others for this long. */
  private void loadFilesWithoutNetwork(Duration outage) {
    mesh().resolveNoNames(now() + outage.toMillis());
    cluster.crashPod(POD).await(() -> server(POD).filter(Server::isOpen).isPresent());
  }

  /** Stalls one pod, and returns the keys whose deletes have timed out on the other masters. */
  private List<String> timeOutDeletesOnAllPodsBut(String stalled) {
    List<String> keys = IntStream.range(0, 30).mapToObj(number -> "key-" + number).toList();
    keys.forEach(key -> path().write(SET, key, "old", now()));
    mesh().disturbances().stall(server(stalled).orElseThrow(), now() + 900);
    return keys.stream()
        .filter(
            key ->
                path().delete(SET, key) instanceof DataPath.Write.InDoubt
                    && path().read(SET, key) instanceof DataPath.Read.NotFound)
        .toList();
  }

  private void assertDeletesHaveLasted() {
    assertThat(log).noneMatch(line -> line.contains("keeps its records"));
    assertThat(log).anyMatch(line -> line.contains("starts empty"));
    assertThat(cluster.deletes().returned()).isZero();
    assertThat(cluster.records().lost()).isZero();
    assertThat(cluster.status().problems()).isEmpty();
  }

  private String outlook() {
    return Objects.requireNonNull(cluster.status().namespaces().get("test"))
        .deletesAfterCrash()
        .orElseThrow();
  }

  private DataPath path() {
    return mesh().through(server(OTHER).orElseThrow(), "test", now()).orElseThrow();
  }

  private Optional<Server> server(String pod) {
    return cluster.env().user().pods().stream()
        .filter(one -> one.key().name().equals(pod))
        .findFirst()
        .flatMap(one -> cluster.env().aerospike().server(one.key()));
  }

  private Mesh mesh() {
    return cluster.env().aerospike().mesh();
  }

  private long now() {
    return cluster.env().engine().now().toEpochMilli();
  }
}
