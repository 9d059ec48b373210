package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.sequence.Failure.Requirement;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Lets time pass while a {@link RecordsJudge}, a {@link DeletesJudge} and an {@link OutageJudge}
 * check the cluster. After the first failure, every wait ends at once.
 */
final class Judges {
  /** A real operator reconciles a changing cluster every second, which would cost more CPU time. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(8);

  /** Longer than the time that a pod needs to start without the operator. */
  static final int QUIET_SECONDS = 40;

  static final int LONGEST_WAIT_SECONDS = 900;
  private static final int REPORT_SECONDS = 120;

  private final SimulationEnvironment env;
  private final ClusterUnderTest cluster;
  private final RecordsJudge records;
  private final DeletesJudge deletes;
  private final OutageJudge outages;
  private Optional<Failure> failure = Optional.empty();

  /** The pods that have been in every serving cluster since they last joined one. */
  private List<Integer> upToDate = List.of();

  private String lastState = "";
  private int quietSeconds;
  private List<List<Server>> lastClusters = List.of();

  /** The number of migrations with which the present clusters began. */
  private long plannedMigrations;

  Judges(
      SimulationEnvironment env, ClusterUnderTest cluster, StoredAccounts accounts, int replicas) {
    this.env = env;
    this.cluster = cluster;
    env.operator().setPollInterval(POLL_INTERVAL);
    records = new RecordsJudge(cluster, accounts, replicas, this::fail);
    deletes = new DeletesJudge(env, cluster, accounts, this::fail);
    outages = new OutageJudge(cluster, accounts, replicas, this::fail);
  }

  RecordsJudge records() {
    return records;
  }

  DeletesJudge deletes() {
    return deletes;
  }

  OutageJudge outages() {
    return outages;
  }

  Optional<Failure> failure() {
    return failure;
  }

  boolean isUpToDate(int pod) {
    return upToDate.contains(pod);
  }

  /** Records an event, whose effects the following waits must allow for. */
  void eventHappened() {
    quietSeconds = 0;
    plannedMigrations = 0;
  }

  /** Runs the steps of a test, turns an exception into a failure, and stops the operator. */
  void run(Runnable steps) {
    try {
      steps.run();
    } catch (RuntimeException thrown) {
      fail(new Failure(Requirement.SEQUENCE_RUNS, thrown + " at " + thrown.getStackTrace()[0]));
    } finally {
      env.operator().stop();
    }
  }

  /** Gives the operator time to report a loss, and then judges the records for the last time. */
  void end() {
    await(() -> !records.awaitsReport() && !deletes.awaitsReport(), REPORT_SECONDS);
    records.end();
    deletes.end();
  }

  boolean awaitQuiet() {
    return await(this::isQuiet, LONGEST_WAIT_SECONDS);
  }

  /** Waits until half of a migration is done. Returns false if no migration takes place. */
  boolean awaitMigration() {
    return await(() -> isHalfMigrated() || isQuiet(), LONGEST_WAIT_SECONDS) && !isQuiet();
  }

  /** Waits until a pod waits for its copies. Returns false if no pod does so before its fill. */
  boolean awaitWaitingPod() {
    await(() -> cluster.hasWaitingPod() || isHalfMigrated() || isQuiet(), LONGEST_WAIT_SECONDS);
    return failure.isEmpty() && cluster.hasWaitingPod();
  }

  boolean isQuiet() {
    return isQuietFor(QUIET_SECONDS);
  }

  /** Returns whether no pod, server or migration has changed for this long. */
  boolean isQuietFor(int seconds) {
    return quietSeconds >= seconds && !outages.awaitsService();
  }

  boolean isHalfMigrated() {
    long remaining = cluster.remainingMigrations();
    return remaining > 0 && 2 * remaining <= plannedMigrations && cluster.haveAllJoined();
  }

  /** Returns false on a timeout, or if the sequence has failed. */
  boolean await(BooleanSupplier condition, int seconds) {
    for (int waited = 0; failure.isEmpty() && waited < seconds; waited++) {
      if (condition.getAsBoolean()) {
        return true;
      }
      // The client writes before this second, so the servers have flushed by the next event.
      check();
      env.engine().run(Duration.ofSeconds(1));
    }
    return false;
  }

  private void check() {
    records.check();
    outages.check();
    List<List<Server>> serving = cluster.servingClusters();
    if (outages.isObserved()) {
      records.hasRecovered(ClusterUnderTest.podsOf(serving.getFirst()));
    }
    if (outages.isObserved() && cluster.pods().stream().noneMatch(cluster::isCutOff)) {
      records.operatorHasCaughtUp();
    }
    if (!serving.isEmpty()) {
      upToDate = ClusterUnderTest.podsOf(serving.getFirst());
    }

    long remaining = cluster.remainingMigrations();
    plannedMigrations = Math.max(remaining, serving.equals(lastClusters) ? plannedMigrations : 0);
    lastClusters = serving;

    String state =
        cluster.pods().stream().map(this::processState).toList() + " migrations " + remaining;
    quietSeconds = state.equals(lastState) ? quietSeconds + 1 : 0;
    if (quietSeconds == 0) {
      env.engine().addTrace("sequence", "sees", state);
    }
    lastState = state;
  }

  String processState(int pod) {
    String ofPod =
        cluster.stopped().contains(pod)
            ? "stopped"
            : cluster
                .pod(pod)
                .map(one -> one.pod().ready() ? "ready" : "unready")
                .orElse("deleted");
    return ofPod
        + cluster
            .runningServer(pod)
            .map(
                server ->
                    (server.isCutOff() ? " cut-off" : "")
                        + " size="
                        + (server.clusterView().isMember() ? server.clusterView().size() : 0)
                        + " minimum="
                        + server.minClusterSize())
            .orElse("");
  }

  void fail(Failure found) {
    if (failure.isPresent()) {
      return;
    }
    String problems =
        cluster.status().problems().stream()
            .map(problem -> problem.reason().text())
            .distinct()
            .collect(Collectors.joining(" "));
    env.engine().addTrace("sequence", "fails", Problem.describe(cluster.status().problems()));
    failure =
        Optional.of(new Failure(found.requirement(), found.details() + "; status: " + problems));
  }
}
