package io.acko.adapters.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.cli.command.ResourceWatcher.Result;
import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code acko restart --wait} against the operator on a simulated cluster. */
@SimulationTest
class RestartWaiterTest {
  private static final String ID = "cli-1";
  private static final Duration SOON = Duration.ofSeconds(20);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1, MeshSettings.loaded());
  private final SimulationEnvironment env = cluster.env();
  private final StringWriter out = new StringWriter();
  private boolean terminal;
  private boolean unreadable;
  private Duration timeout = Duration.ofHours(1);

  @Test
  void printsPlainLinesAndSucceedsOnceTheClusterIsStable() {
    Result result = restart();

    assertThat(result.exitCode()).isZero();
    assertThat(result.message()).contains("demo-0-0, demo-0-1, demo-0-2");
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(out.toString())
        .containsSubsequence(
            "pod 1 of 3", "partitions, ", "% done, about", "pod 2 of 3", "pod 3 of 3")
        .doesNotContain("\r", "\033", "[-");
    assertThat(out.toString())
        .contains("Waiting for demo-0-1 to become ready and for migrations to finish")
        .doesNotContain("observedGeneration", "may hold", " is waiting: ", "...");
  }

  @Test
  @Tag("full")
  void redrawsOneBarOnATerminal() {
    terminal = true;

    assertThat(restart().exitCode()).isZero();
    assertThat(out.toString())
        .containsSubsequence(
            "[--------------------] restarting pod 1 of 3",
            "[#############-------] restarting pod 3")
        .doesNotContain("\n")
        .endsWith("\r\033[K");
  }

  @Test
  void reportsFailedOperation() {
    assertResult(restart("demo-0-7"), 1, "demo-0-7 is not a pod of this cluster");
  }

  @Test
  void reportsRestartThatWouldLoseTheLastReplica() {
    cluster.spec().replicationFactor(1).pvcs(false);

    var result = restart();

    assertResult(result, 4, "is blocked (LastReplica)");
    assertThat(result.toString())
        .contains("raise the replication-factor", "acko status lists other ways out")
        .doesNotContain("allow-data-loss");
    assertThat(out.toString())
        .contains("may hold the only")
        .doesNotContain("...", "allow-data-loss");
  }

  @Test
  void reportsOpenCircuitBreaker() {
    create();
    cluster.spec().enterprise(true);

    assertResult(request(), 4, "has an open circuit breaker");
  }

  @Test
  void reportsPausedCluster() {
    create();
    cluster.spec().paused(true);

    assertResult(request(), 4, "is paused");
  }

  @Test
  void timeoutNamesThePodInProgress() {
    timeout = SOON;

    assertResult(restart(), 5, "pod 1 of 3");
  }

  @Test
  void timeoutNamesAnOperatorThatDoesNotRun() {
    create();
    cluster.stopOperator();
    timeout = SOON;

    assertResult(request(), 5, "has not observed the request");
  }

  @Test
  void reportsDeletedCluster() {
    create();
    env.engine().after(SOON, env.user()::deleteCluster);

    assertResult(request(), 1, "deleted");
  }

  @Test
  void reportsCancelledOperation() {
    create();
    env.engine().after(SOON, () -> cluster.edit(spec -> spec.withoutOperation()));

    assertResult(request(), 1, "cancelled");
  }

  @Test
  @Tag("full")
  void outlastsAShortOutageOfTheApiServer() {
    create();
    unreadable = true;
    env.engine().after(SOON, () -> unreadable = false);

    assertResult(request(), 0, "is stable");
  }

  @Test
  void givesUpIfTheClusterStaysUnreadable() {
    unreadable = true;

    assertResult(restart(), 1, "cannot be read: connection refused");
  }

  private static void assertResult(Result result, int exitCode, String text) {
    assertThat(result.message()).contains(text);
    assertThat(result.exitCode()).isEqualTo(exitCode);
  }

  private Result restart(String... pods) {
    create();
    return request(pods);
  }

  private void create() {
    cluster.spec().size(3);
    cluster.withTimeout(Duration.ofMinutes(10));
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
  }

  private Result request(String... pods) {
    cluster.edit(spec -> spec.operation("PodRestart", ID, pods));
    return new RestartWaiter(ID, new ProgressPrinter(new PrintWriter(out), terminal))
        .await(
            new ResourceWatcher(this::read, env.engine()::now, cluster::advance),
            Optional.of(timeout));
  }

  private ReadResult<JsonObject> read() {
    if (unreadable) {
      return new ReadResult.Unknown<>("connection refused");
    }
    return env.user()
        .cluster()
        .<ReadResult<JsonObject>>map(
            one ->
                new ReadResult.Found<>(
                    one.body().with("status", StatusMapping.write(cluster.status()))))
        .orElseGet(ReadResult.NotFound::new);
  }
}
