package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.replaceWithEmptyPod;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.Truncation;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.KnownDeletes;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when deleted records are reported, and which truncations are applied again. */
class DeleteTrackerTest {
  private static final String POD = "demo-0-1";
  private static final String FILE = "namespace/test/storage-engine.file[0]";
  private static final String DELETES = "namespace/test/client_delete_success";
  private static final String STORED = "smd-show:module=truncate";
  private static final String SETS = "sets/test";
  private static final Truncation TRUNCATION = new Truncation("test", "a", 500);

  private final TestCluster cluster = PersistentClusters.stable(3, 2);
  private int clusters;

  @BeforeEach
  void storeInFiles() {
    join();
  }

  @Test
  void restartWithoutDeletesIsNotReported() {
    crash(POD);

    assertThat(history()).isEqualTo(DeleteHistory.NONE);
  }

  @Test
  void deleteOnOneServerMarksAllPodsAndFurtherDeletesChangeNothing() {
    delete("demo-0-0", 1);
    DeleteHistory first = history();

    delete("demo-0-2", 9);

    assertThat(marked()).isEqualTo(pods("0 1 2"));
    assertThat(history()).isEqualTo(first);
    assertThat(report()).isEmpty();
  }

  @Test
  void reportGrowsWithEachStartAndOnlyItsLatestIdAcknowledgesIt() {
    delete("demo-0-0", 1);
    crash("demo-0-0");
    String first = report().orElseThrow().id();
    crash(POD);

    acknowledge(first);
    assertThat(report().orElseThrow().pods()).isEqualTo(pods("0 1"));
    assertThat(cluster.status().problem(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED)).isPresent();

    acknowledge(report().orElseThrow().id());
    assertThat(report()).isEmpty();
    assertThat(marked()).isEqualTo(pods("0 1 2"));
  }

  @Test
  void restartCountsIfItIsObservedTogetherWithTheDelete() {
    cluster.pod(POD).restartContainer();

    delete("demo-0-0", 1);

    assertThat(report().orElseThrow().pods()).containsExactly(POD);
  }

  @Test
  void restartThatWasObservedBeforeTheDeleteIsNotReported() {
    cluster.pod(POD).restartContainer();
    cluster
        .joined("B1")
        .reporting(FILE, "f")
        .reporting(PersistentClusters.MIGRATIONS, "7")
        .reconcile();

    delete("demo-0-0", 1);

    assertThat(report()).isEmpty();
  }

  @Test
  void podThatWasAwayDuringTheDeleteIsReportedAtItsReturn() {
    cluster.without(POD);
    join();
    delete("demo-0-0", 1);
    assertThat(report()).isEmpty();

    cluster.addPod(POD, 0, "A1");
    join();

    assertThat(report().orElseThrow().pods()).containsExactly(POD);
  }

  @Test
  void podWithANewVolumeIsMarkedAgainOnlyByAFurtherDelete() {
    delete("demo-0-0", 1);
    replaceWithEmptyPod(cluster, POD);
    cluster.joined("B1").reporting(FILE, "f");

    delete("demo-0-0", 1);
    delete("demo-0-0", 1);
    assertThat(marked()).isEqualTo(pods("0 2"));

    delete("demo-0-0", 2);
    assertThat(marked()).isEqualTo(pods("0 1 2"));
    assertThat(report()).isEmpty();
  }

  @Test
  void podThatHasFoundNoDataIsNotReported() {
    delete("demo-0-0", 1);

    cluster.pod(POD).restartContainer().reportMissingData();
    join();

    assertThat(report()).isEmpty();
    assertThat(marked()).isEqualTo(pods("0 2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{onPlannedRestart: Keep}", "{cacheNamespaces: [test]}"})
  void userCanTurnTheReportOff(String lifecycle) {
    delete("demo-0-0", 1);
    crash(POD);

    cluster.withSpec(PersistentClusters.edited(cluster.spec(), "{lifecycle: " + lifecycle + "}"));
    delete("demo-0-0", 2);

    assertThat(history()).isEqualTo(DeleteHistory.NONE);
  }

  @Test
  void truncationIsStoredBeforeItIsUndoneAndUntilItIsInEffect() {
    truncations("test|a=500", 500);

    cluster.pod(POD).restartContainer();
    assertThat(truncations("test|a=500", 0)).isEmpty();
    assertThat(history().pendingTruncations()).containsExactly(TRUNCATION);

    assertThat(truncations("test|a=500", 0)).isEqualTo(replayOf(TRUNCATION));
    assertThat(truncations("<empty>", 0))
        .as("after the undo alone")
        .isEqualTo(replayOf(TRUNCATION));
    assertThat(truncations("test|a=500", 500)).isEmpty();
    assertThat(history().pendingTruncations()).isEmpty();
  }

  @Test
  void newerTruncationOfAClientIsNeverReplacedByTheOlderOne() {
    truncations("test|a=500", 500);
    cluster.pod(POD).restartContainer();
    truncations("test|a=500", 0);

    assertThat(truncations("test|a=700", 0)).isEmpty();
    assertThat(truncations("test|a=700", 0)).isEqualTo(replayOf(new Truncation("test", "a", 700)));
  }

  @Test
  void truncationFromBeforeTheFirstObservedOneIsNotRepeated() {
    truncations("test=499;test|a=500;other=600", 500);

    cluster.pod(POD).restartContainer();
    truncations("test=499;test|a=500;other=600", 0);

    assertThat(history().pendingTruncations()).containsExactly(TRUNCATION);
  }

  @Test
  void truncationThatOnlyTheReturningServerListsIsNotRepeated() {
    truncations("test|a=500", 500);
    cluster.reporting(STORED, "<empty>").reporting(SETS, "ns=test:set=a:truncate_lut=0;");

    cluster.pod(POD).restartContainer().responses().set(STORED, "test|a=500");
    cluster.reconcile();
    truncations("<empty>", 0);

    assertThat(history().pendingTruncations()).isEmpty();
    assertThat(truncations("<empty>", 0)).isEmpty();
  }

  /** Lets every server report this state, and returns the commands of the next reconcile. */
  private List<AdminCommand> truncations(String stored, long inEffect) {
    cluster
        .reporting(STORED, stored)
        .reporting(SETS, "ns=test:set=a:truncate_lut=" + inEffect + ";");
    return cluster.reconcile().plan().steps().stream()
        .filter(WriteStep.SendInfoCommands.class::isInstance)
        .flatMap(step -> ((WriteStep.SendInfoCommands) step).commands().stream())
        .filter(command -> command.command().text().startsWith("truncate"))
        .toList();
  }

  private static List<AdminCommand> replayOf(Truncation truncation) {
    return List.of(
        new AdminCommand.UndoTruncation(truncation), new AdminCommand.Truncate(truncation));
  }

  private void delete(String pod, int count) {
    cluster.pod(pod).responses().set(DELETES, String.valueOf(count));
    cluster.reconcile();
  }

  private void crash(String pod) {
    cluster.pod(pod).restartContainer();
    join();
  }

  private void join() {
    cluster.joined("C" + clusters++).reporting(FILE, "f").reconcile();
  }

  private void acknowledge(String id) {
    cluster.annotate("acko.io/acknowledge-deleted-records", id).reconcile();
  }

  private DeleteHistory history() {
    return cluster.operatorState().disruption().deletes();
  }

  private Optional<DeleteHistory.Report> report() {
    return history().report();
  }

  private List<String> marked() {
    return List.copyOf(
        history().namespaces().getOrDefault("test", KnownDeletes.NONE).stores().keySet());
  }
}
