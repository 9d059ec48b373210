package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.oracle.ProblemText;
import io.acko.adapters.simulation.scenario.timeline.TimelineRecorder;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A half-full cluster with deletes is upgraded only after the user has made one of four choices.
 */
@SimulationTest
class DeletesChoiceTest {
  private static final int DELETED = 60;
  private static final Duration OBSERVED = Duration.ofMinutes(2);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(/* seed= */ 5, MeshSettings.slow());
  private List<String> oldPods = List.of();

  @Test
  void advisedSizeKeepsTheDeletes() {
    String advice = awaitChoice(this::upgrade).advice().action();
    int size = Integer.parseInt(advice.replaceFirst(".*raise spec.size to (\\d).*", "$1"));

    var recorder = new TimelineRecorder(cluster.env(), SimulationEnvironment.CLUSTER);

    cluster.patch("spec: {size: " + size + "}");

    assertRestarted(/* keepsDeletes= */ true, /* isReported= */ false);
    assertThat(recorder.finish("upgrade", List.of()).timeline().entries())
        .filteredOn(entry -> entry.text().contains("starts empty"))
        .hasSize(3);
  }

  @Test
  void refillKeepsTheDeletes() {
    awaitChoice(this::upgrade);

    cluster.patch("spec: {lifecycle: {onPlannedRestart: Refill}}");

    assertRestarted(/* keepsDeletes= */ true, /* isReported= */ false);
  }

  @Test
  void keepRestartsWithoutAReport() {
    awaitChoice(this::upgrade);

    cluster.patch("spec: {lifecycle: {onPlannedRestart: Keep}}");

    assertRestarted(/* keepsDeletes= */ false, /* isReported= */ false);
  }

  @Test
  void oneConsentCoversAllPodsAndIsReported() {
    Problem wait = awaitChoice(this::requestRestart);
    String command = wait.advice().lastResorts().getFirst().command().orElseThrow();
    assertThat(command).contains("test:deletes@");

    cluster.env().user().annotate(DataLossOverride.ANNOTATION, command.replaceFirst(".*=", ""));

    assertRestarted(/* keepsDeletes= */ false, /* isReported= */ true);
    assertThat(cluster.events("DeletedRecordsMayReturn")).hasSize(1);
  }

  @Test
  void userOfTheRandomRunsConsents() {
    awaitChoice(this::upgrade);

    cluster.env().user().acceptReturnOfDeletes();

    assertRestarted(/* keepsDeletes= */ false, /* isReported= */ true);
  }

  private Problem awaitChoice(Runnable change) {
    cluster.spec().pvcs(true);
    cluster.create().awaitReady().writeRecords(10 * DELETED).advance(OBSERVED);
    cluster.deleteRecords(DELETED).fill(0.5).advance(OBSERVED);
    oldPods = cluster.podUids();
    change.run();
    cluster.advance(OBSERVED);
    assertThat(cluster.podUids()).isEqualTo(oldPods);
    assertThat(cluster.status().problems())
        .extracting(Problem::reason)
        .contains(Reason.DELETED_RECORDS_WOULD_RETURN);
    return cluster.status().problem(Reason.DELETED_RECORDS_WOULD_RETURN).orElseThrow();
  }

  private boolean asksForChoice() {
    return cluster.status().problems().stream()
        .anyMatch(problem -> ProblemText.of(problem).contains("test:deletes"));
  }

  private void upgrade() {
    cluster.setImage("aerospike:ce-8.1.2.6");
  }

  private void requestRestart() {
    cluster.patch("spec: {operations: [{kind: PodRestart, id: once}]}");
  }

  private void assertRestarted(boolean keepsDeletes, boolean isReported) {
    cluster.await(() -> !asksForChoice());
    cluster.await(() -> asksForChoice() || Collections.disjoint(cluster.podUids(), oldPods));
    assertThat(asksForChoice()).as("asks again").isFalse();
    cluster.advance(OBSERVED).awaitReady();
    assertThat(cluster.deletes().returned() == 0).isEqualTo(keepsDeletes);
    assertThat(cluster.status().problem(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED).isPresent())
        .isEqualTo(isReported);
  }
}
