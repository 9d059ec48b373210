package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.Bins;
import io.acko.adapters.simulation.aerospike.data.DataPath.Update;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.oracle.Exemption;
import io.acko.adapters.simulation.oracle.PartialUpdateOracle;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The two exemptions for a server that is cut off excuse their cause, and no similar case. */
@Tag("full")
@SimulationTest
class CutOffServerTest {
  private static final String ORACLE = "PartialUpdateOracle";
  private static final String KEY = "account";
  private static final Bins OLD_COPY =
      Bins.NONE.with(PartialUpdateOracle.OWNER, 1).with(PartialUpdateOracle.BALANCE, 1);
  private static final Write TIMEOUT = new Write.InDoubt("a replica does not answer");

  /** Long enough for a recovery, and for the operator to observe it. */
  private static final Duration A_WHILE = Duration.ofMinutes(3);

  /** The peers have formed a new cluster by then, and the server still has its former map. */
  private static final Duration A_MOMENT = Duration.ofSeconds(6);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7, MeshSettings.slow());
  private final SimulationEnvironment env = cluster.env();
  private final Mesh mesh = env.aerospike().mesh();

  /** The pods that stay in their init container when they are recreated. */
  private final Set<String> delayed = new TreeSet<>();

  @Test
  void unacknowledgedUpdateOfAnOldCopyIsExcused() {
    updateAfterCutOff(A_MOMENT, OLD_COPY, TIMEOUT);

    assertThat(exemptions()).containsExactly(Exemption.CUT_OFF_SERVER_UPDATED);
  }

  @Test
  void acknowledgedUpdateIsNotExcused() {
    cluster.expectViolations(ORACLE);
    updateAfterCutOff(A_MOMENT, OLD_COPY, new Write.Acked(1));
  }

  @Test
  void updateThatCreatesARecordIsNotExcused() {
    cluster.expectViolations(ORACLE);
    updateAfterCutOff(A_MOMENT, Bins.NONE, TIMEOUT);
  }

  @Test
  void updateAfterTheServerHasDroppedItsMapIsNotExcused() {
    cluster.expectViolations(ORACLE);
    updateAfterCutOff(Duration.ofMinutes(1), OLD_COPY, TIMEOUT);
  }

  @Test
  void splitIsReportedWithItsDanger() {
    start(3);
    mesh.cutOff(server(0), Long.MAX_VALUE);
    cluster.advance(Duration.ofMinutes(1));

    assertThat(cluster.status().problem(Reason.MEMBER_SPLIT).orElseThrow().message())
        .contains("acknowledged updates can be undone");
  }

  @Test
  void outdatedServerThatRejoinsBeforeTheOperatorReactsIsExcused() {
    AccountLoad accounts = startAndRecoverWithoutFirstServer();
    cluster.stopOperator();
    stopTwoOtherPods();

    reconnectFirstServer();

    assertThat(accounts.destroyed()).isPositive();
    assertThat(exemptions())
        .contains(Exemption.OUTDATED_SERVER_REJOINED)
        .doesNotContain(Exemption.MEMBERSHIP_NOT_OBSERVED);
    cluster.startOperator().advance(A_WHILE);
    assertThat(cluster.status().problem(Reason.RECORDS_MAY_BE_OVERWRITTEN)).isPresent();
  }

  @Test
  void operatorThatHasTimeToReactKeepsTheOutdatedServerFromMakingUpTheMinimum() {
    AccountLoad accounts = startAndRecoverWithoutFirstServer();
    stopTwoOtherPods();
    cluster.advance(A_WHILE);

    reconnectFirstServer();

    assertThat(accounts.destroyed()).isZero();
  }

  @Test
  void rejoinAfterTheOperatorHadTimeToReactIsNotExcused() {
    cluster.expectViolations(ORACLE);
    startAndRecoverWithoutFirstServer();
    stopTwoOtherPods();
    cluster.advance(A_WHILE).stopOperator();
    overrideMinimum(3);

    reconnectFirstServer();
  }

  @Test
  void minimumThatIsTooLowEvenWithoutTheOutdatedServerIsNotExcused() {
    cluster.expectViolations(ORACLE);
    AccountLoad accounts = startAndRecoverWithoutFirstServer();
    cluster.stopOperator();
    stopTwoOtherPods();
    mesh.reconnect(server(0));
    overrideMinimum(2);

    cluster.advance(A_WHILE);

    assertThat(accounts.destroyed()).isPositive();
    assertThat(exemptions()).doesNotContain(Exemption.OUTDATED_SERVER_REJOINED);
  }

  /** Shows the oracle an update through a cut-off server, whose peers have a higher balance. */
  private void updateAfterCutOff(Duration delay, Bins before, Write outcome) {
    PartialUpdateOracle oracle = cluster.oracles().checkPartialUpdates(env, "test");
    start(3);
    Bins current = OLD_COPY.with(PartialUpdateOracle.BALANCE, 10);
    long now = env.engine().now().toEpochMilli();
    mesh.through(server(1), "test", now).orElseThrow().write(KEY, current.text(), now);
    oracle.opened(KEY, current);
    mesh.cutOff(server(0), Long.MAX_VALUE);
    cluster.advance(delay);

    oracle.updated(KEY, server(0), new Update(outcome, before, before.with("last-visit", 1)));
  }

  private AccountLoad startAndRecoverWithoutFirstServer() {
    AccountLoad accounts = new AccountLoad(env, cluster.oracles());
    accounts.run();
    start(5);
    mesh.cutOff(server(0), Long.MAX_VALUE);
    cluster.advance(A_WHILE.multipliedBy(2));
    return accounts;
  }

  private void stopTwoOtherPods() {
    delayed.addAll(List.of("demo-0-1", "demo-0-2"));
    delayed.forEach(cluster::deletePod);
    cluster.advance(Duration.ofSeconds(30));
  }

  private void reconnectFirstServer() {
    mesh.reconnect(server(0));
    cluster.advance(A_WHILE);
  }

  /** Gives the servers the value that a faulty operator would have left. */
  private void overrideMinimum(int value) {
    String command = "set-config:context=service;min-cluster-size=" + value;
    env.user().pods().forEach(pod -> env.aerospike().info(pod.key(), command));
  }

  private void start(int size) {
    env.kubernetes().delayInitContainersUnless(pod -> !delayed.contains(pod.key().name()));
    // With Keep, the operator does not restart the server that is cut off.
    cluster.spec().pvcs(true).keep(true).size(size).gracePeriodSeconds(10);
    cluster.start().advance(A_WHILE);
  }

  private Server server(int ordinal) {
    return env.aerospike().server(env.user().pods().get(ordinal).key()).orElseThrow();
  }

  private Set<Exemption> exemptions() {
    return cluster.oracles().exemptions().counts().keySet();
  }
}
