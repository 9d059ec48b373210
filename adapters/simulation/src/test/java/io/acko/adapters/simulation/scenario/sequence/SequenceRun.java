package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.Trace;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.sequence.Event.Change;
import io.acko.adapters.simulation.scenario.sequence.Event.Timing;
import io.acko.adapters.simulation.scenario.sequence.Failure.Requirement;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs one sequence with the real operator, while a {@link RecordsJudge} and an {@link OutageJudge}
 * check it every second. After the last event, the faults end one by one, and service must return.
 */
final class SequenceRun {
  /** Slow enough that the operator sees a migration before half of it is done. */
  private static final MigrationRate SLOW = MeshSettings.loaded().migrationRate();

  /** A real operator reconciles a changing cluster every second, which would cost more CPU time. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(8);

  /** Longer than the time that a pod needs to start without the operator. */
  private static final int QUIET_SECONDS = 40;

  private static final int LONGEST_WAIT_SECONDS = 900;
  private static final int REPORT_SECONDS = 120;
  private static final int MOST_ADVICE = 5;

  /** Two pods are enough to hold all copies of a record, and all pods stop the whole cluster. */
  private static final List<Change> OF_SEVERAL_PODS =
      List.of(Change.STOP, Change.CRASH, Change.LOSE_VOLUME, Change.EMPTY_VOLUME);

  private final Sequence sequence;
  private final SimulationEnvironment env;
  private final ClusterUnderTest cluster;
  private final RecordsJudge records;
  private final OutageJudge outages;
  private final EventPlayer player;
  private final List<Branch> branches = new ArrayList<>();
  private Optional<Failure> failure = Optional.empty();

  /** The pods that have been in every serving cluster since they last joined one. */
  private List<Integer> upToDate = List.of();

  private String lastState = "";
  private int quietSeconds;
  private List<List<Server>> lastClusters = List.of();

  /** The number of migrations with which the present clusters began. */
  private long plannedMigrations;

  /**
   * A moment at which a longer sequence can continue.
   *
   * @param state describes the cluster. Sequences that reach the same state count as equivalent
   * @param events the events that can happen in that state
   */
  record Branch(String state, List<Event> events) {}

  /** The first failure of a sequence, the ways to continue it, and the latest trace entries. */
  record Result(
      Sequence sequence,
      Optional<Failure> failure,
      List<Branch> branches,
      List<Trace.Entry> trace) {}

  private SequenceRun(Sequence sequence, int traceKept) {
    this.sequence = sequence;
    env = new SimulationEnvironment(new Seed(1), traceKept, MeshSettings.fast());
    env.operator().setPollInterval(POLL_INTERVAL);
    cluster = new ClusterUnderTest(env);
    StoredAccounts accounts = new StoredAccounts(cluster.mesh());
    records = new RecordsJudge(cluster, accounts, this::fail);
    outages = new OutageJudge(cluster, accounts, sequence.cluster().replicas(), this::fail);
    player = new EventPlayer(env, cluster, sequence.cluster(), records);
  }

  static Result run(Sequence sequence, int traceKept) {
    SequenceRun run = new SequenceRun(sequence, traceKept);
    try {
      run.playEvents();
      run.recover();
    } catch (RuntimeException thrown) {
      run.fail(new Failure(Requirement.SEQUENCE_RUNS, thrown + " at " + thrown.getStackTrace()[0]));
    } finally {
      run.env.operator().stop();
    }
    return new Result(sequence, run.failure, run.branches, run.env.engine().trace().latest());
  }

  private void playEvents() {
    player.createCluster();
    awaitQuiet();
    cluster.mesh().setMigrationRate(SLOW);
    for (Event event : sequence.events()) {
      boolean isDue = event.timing() == Timing.THEN ? awaitQuiet() : awaitMigration();
      if (!isDue || !isPossible(event)) {
        fail(new Failure(Requirement.SEQUENCE_RUNS, "impossible: " + event));
        return;
      }
      play(event.action(), event.pods());
    }

    if (awaitMigration()) {
      branch(Timing.MEANWHILE);
    }
    if (awaitQuiet()) {
      branch(Timing.THEN);
    }
  }

  /**
   * Ends the faults in the most dangerous order. The pod with the oldest records returns first, and
   * the operator returns last.
   */
  private void recover() {
    cluster.mesh().setMigrationRate(MeshSettings.fast().migrationRate());
    for (int pod : cluster.stopped()) {
      play(Change.START, List.of(pod));
      await(() -> cluster.haveAllJoined() || isQuiet(), LONGEST_WAIT_SECONDS);
    }
    for (int pod : cluster.pods()) {
      if (cluster.isCutOff(pod)) {
        play(Change.RECONNECT, List.of(pod));
      }
    }
    if (!cluster.operatorRuns()) {
      awaitQuiet();
      play(Change.START_OPERATOR, List.of());
    }

    for (int followed = 0; followed < MOST_ADVICE && !awaitService(); followed++) {
      Stream.of(Advice.values())
          .filter(player::canDo)
          .findFirst()
          .ifPresent(advice -> play(advice, List.of()));
    }
    if (!awaitService()) {
      fail(new Failure(Requirement.SERVICE_RETURNS, "all pods can run, but no cluster serves"));
    }
    await(() -> !records.awaitsReport(), REPORT_SECONDS);
    records.end();
  }

  private void play(Event.Action action, List<Integer> pods) {
    if (failure.isEmpty()) {
      player.play(action, pods);
      quietSeconds = 0;
      plannedMigrations = 0;
    }
  }

  private boolean awaitService() {
    awaitQuiet();
    return await(cluster::serves, QUIET_SECONDS);
  }

  private boolean awaitQuiet() {
    return await(this::isQuiet, LONGEST_WAIT_SECONDS);
  }

  /** Waits until half of a migration is done. Returns false if no migration takes place. */
  private boolean awaitMigration() {
    return await(() -> isHalfMigrated() || isQuiet(), LONGEST_WAIT_SECONDS) && !isQuiet();
  }

  private boolean isQuiet() {
    return quietSeconds >= QUIET_SECONDS && !outages.awaitsService();
  }

  private boolean isHalfMigrated() {
    long remaining = cluster.remainingMigrations();
    return remaining > 0 && 2 * remaining <= plannedMigrations && cluster.haveAllJoined();
  }

  /** Returns false on a timeout, or if the sequence has failed. */
  private boolean await(BooleanSupplier condition, int seconds) {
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

  private void branch(Timing timing) {
    if (player.hasOwnMinimum()) {
      return;
    }
    List<Event> events =
        Stream.<Event.Action>concat(Stream.of(Change.values()), Stream.of(Advice.values()))
            .flatMap(action -> targets(action).map(pods -> new Event(timing, action, pods)))
            .filter(this::isPossible)
            .toList();
    branches.add(new Branch(timing + " " + state(), events));
  }

  private boolean isPossible(Event event) {
    return event.pods().isEmpty()
        ? player.canDo(event.action())
        : event.action() instanceof Change change
            && event.pods().stream().allMatch(pod -> player.canHit(change, pod));
  }

  /**
   * Returns the groups of pods that an action may name. Of the groups whose pods are in the same
   * states, only the one with the highest ordinals is kept, because a scale-down removes those.
   */
  private Stream<List<Integer>> targets(Event.Action action) {
    List<Integer> pods =
        cluster.pods().stream()
            .filter(pod -> action instanceof Change change && player.canHit(change, pod))
            .toList();
    List<List<Integer>> groups = new ArrayList<>(List.of(List.of()));
    pods.reversed().forEach(pod -> groups.add(List.of(pod)));
    if (OF_SEVERAL_PODS.contains(action)) {
      for (int high : pods.reversed()) {
        pods.reversed().stream()
            .filter(low -> low < high)
            .forEach(low -> groups.add(List.of(low, high)));
      }
      groups.add(pods);
    }

    List<List<String>> seen = new ArrayList<>();
    List<List<Integer>> distinct = new ArrayList<>();
    for (List<Integer> group : groups) {
      List<String> states = group.stream().map(this::state).sorted().toList();
      if (!seen.contains(states)) {
        seen.add(states);
        distinct.add(group);
      }
    }
    return distinct.stream();
  }

  private String state() {
    return List.of(
            sequence.cluster().replicas(),
            sequence.cluster().shadowFiles(),
            cluster.pods().stream().map(this::state).toList(),
            cluster.statefulSet().map(StoredObject::replicas),
            cluster.operatorRuns(),
            player.state(),
            records.state(),
            cluster.status().problems().stream()
                .filter(Problem::needsPerson)
                .map(Problem::reason)
                .distinct()
                .toList())
        .toString();
  }

  private String state(int pod) {
    return String.join(
        " ",
        processState(pod),
        outages.state(pod),
        cluster.data(pod).isEmpty() ? "empty" : upToDate.contains(pod) ? "current" : "outdated");
  }

  private String processState(int pod) {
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

  private void fail(Failure found) {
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
