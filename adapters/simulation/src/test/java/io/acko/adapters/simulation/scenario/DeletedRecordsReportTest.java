package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.api.Deletes;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start from old files is reported, and truncated records are removed again. */
@SimulationTest
class DeletedRecordsReportTest {
  private static final String POD = "demo-0-1";
  private static final List<String> PODS = List.of("demo-0-0", POD, "demo-0-2");
  private static final String SET = "scratch";
  private static final int RECORDS = 60;
  private static final Duration OBSERVED = Duration.ofMinutes(1);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(/* seed= */ 3);

  @Test
  void crashIsReportedUntilTheUserAcknowledgesIt() {
    startWithoutSparePod();

    crash(List.of(POD));

    assertThat(cluster.deletes().returned()).isBetween(1L, cluster.deletes().deleted());
    assertThat(cluster.isTrue(ConditionType.READY)).isTrue();
    assertThat(cluster.events("DeletedRecordsMayHaveReturned")).hasSize(1);
    cluster.crashOperator().advance(Duration.ofHours(1));
    Problem first = report().orElseThrow();
    assertThat(first.message()).contains(POD).doesNotContain("demo-0-0");

    acknowledge(first);
    assertThat(report()).isEmpty();

    crash(List.of(POD));
    assertThat(report().orElseThrow().advice()).isNotEqualTo(first.advice());
  }

  @Test
  void startsThatTheOperatorHasMissedAreReported() {
    startWithoutSparePod();

    cluster.stopOperator().deletePod(POD).advance(Duration.ofMinutes(3)).startOperator();
    cluster.advance(OBSERVED).awaitReady();

    assertThat(report().orElseThrow().message()).contains(POD);
  }

  @Test
  void hibernationIsReported() {
    startWithDeletes();

    cluster.edit(spec -> spec.hibernated(true)).awaitPhase(ClusterPhase.HIBERNATED);
    assertThat(report()).isEmpty();
    cluster.edit(spec -> spec.hibernated(false)).advance(OBSERVED).awaitReady();

    assertThat(cluster.deletes().returned()).isEqualTo(RECORDS / 2);
    assertThat(report().orElseThrow().message()).contains(PODS);
  }

  @Test
  void crashAfterARefillOfAllPodsIsReportedOnlyAfterAFurtherDelete() {
    startWithDeletes();
    cluster.edit(spec -> spec.refillOperation("refill")).advance(OBSERVED);
    cluster.await(() -> cluster.events("RefillCompleted").size() == PODS.size()).awaitReady();
    assertThat(cluster.status().operatorState().disruption().deletes())
        .isEqualTo(DeleteHistory.NONE);

    crash(PODS);
    assertThat(cluster.deletes()).isEqualTo(new Deletes(RECORDS / 2, 0));
    assertThat(report()).isEmpty();

    cluster.deleteRecords(1).advance(OBSERVED);
    crash(PODS);
    assertThat(report()).isPresent();
  }

  @Test
  void crashIsNotReportedForRecordsInMemory() {
    cluster.spec().pvcs(false);
    cluster.create().awaitReady().writeRecords(RECORDS).deleteRecords(RECORDS).advance(OBSERVED);

    crash(List.of(POD));

    assertThat(cluster.deletes()).isEqualTo(new Deletes(RECORDS, 0));
    assertThat(report()).isEmpty();
  }

  @Test
  void onlyWrittenRecordsCanBeDeleted() {
    startWithDeletes();

    assertThatIllegalArgumentException()
        .isThrownBy(() -> cluster.deleteRecords(RECORDS))
        .withMessage("count is 60; use 0 to 30, or call writeRecords first");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"truncate:namespace=test;set=scratch", "truncate-namespace:namespace=test"})
  void truncatedRecordsAreRemovedAgainAndNewerOnesStay(String truncation) {
    startWith(truncation);

    crash(PODS);

    assertThat(readable("old-")).isZero();
    assertThat(readable("new-")).isEqualTo(RECORDS);
    assertThat(cluster.status().operatorState().disruption().deletes().pendingTruncations())
        .isEmpty();
    long writes = cluster.apiWrites();
    assertThat(cluster.advance(Duration.ofMinutes(10)).apiWrites()).isEqualTo(writes);
  }

  @Test
  void truncationThatTheUserHasUndoneIsNotRepeated() {
    startWith("truncate:namespace=test;set=scratch");

    ask("truncate-undo:namespace=test;set=scratch");
    crash(PODS);

    assertThat(readable("old-")).isEqualTo(RECORDS);
  }

  /** With as many pods as replicas, no pod's records are surplus. */
  private void startWithoutSparePod() {
    cluster.spec().size(2);
    startWithDeletes();
  }

  private void startWithDeletes() {
    cluster.spec().pvcs(true);
    cluster.create().awaitReady().writeRecords(RECORDS).advance(OBSERVED);
    cluster.deleteRecords(RECORDS / 2).advance(OBSERVED);
  }

  private void startWith(String truncation) {
    cluster.spec().pvcs(true);
    cluster.create().awaitReady();
    write("old-");
    ask(truncation);
    write("new-");
    assertThat(readable("old-")).isZero();
  }

  private void write(String prefix) {
    long now = cluster.env().engine().now().toEpochMilli();
    IntStream.range(0, RECORDS).forEach(i -> path().write(SET, prefix + i, "value", now));
    cluster.advance(OBSERVED);
  }

  private long readable(String prefix) {
    return IntStream.range(0, RECORDS)
        .filter(i -> path().read(SET, prefix + i) instanceof DataPath.Read.Found)
        .count();
  }

  private void ask(String command) {
    assertThat(cluster.env().aerospike().info(firstPod(), command)).hasValue("ok");
  }

  private DataPath path() {
    return cluster.env().aerospike().through(firstPod(), "test").orElseThrow();
  }

  private ObjectKey firstPod() {
    return cluster.env().user().pods().getFirst().key();
  }

  private void crash(List<String> pods) {
    pods.forEach(cluster::crashPod);
    cluster.advance(OBSERVED).awaitReady().advance(OBSERVED);
  }

  private Optional<Problem> report() {
    return cluster.status().problem(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED);
  }

  /** Runs the command that the problem advises. */
  private void acknowledge(Problem problem) {
    String[] annotation = problem.advice().text().replaceFirst(".* asc demo ", "").split("=", 2);
    cluster.env().user().annotate(annotation[0], annotation[1]);
    cluster.advance(OBSERVED);
  }
}
