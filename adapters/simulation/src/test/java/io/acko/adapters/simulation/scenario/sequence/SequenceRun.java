package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.Trace;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.DelayedWriteDetector;
import io.acko.adapters.simulation.oracle.HolderTracker;
import io.acko.adapters.simulation.oracle.MinimumOracle;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.adapters.simulation.oracle.SuccessorOracle;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.sequence.Event.Change;
import io.acko.adapters.simulation.scenario.sequence.Event.Timing;
import io.acko.adapters.simulation.scenario.sequence.Failure.Requirement;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs one sequence with the real operator, while the {@link Judges} check it every second. After
 * the last event, the faults end one by one, and service must return.
 */
final class SequenceRun {
  /** Slow enough that the operator sees a migration before half of it is done. */
  static final MigrationRate SLOW = MeshSettings.loaded().migrationRate();

  private static final int MOST_ADVICE = 5;

  /** Two pods are enough to hold all copies of a record, and all pods stop the whole cluster. */
  private static final List<Change> OF_SEVERAL_PODS =
      List.of(Change.STOP, Change.CRASH, Change.LOSE_VOLUME, Change.EMPTY_VOLUME);

  private final Sequence sequence;
  private final SimulationEnvironment env;
  private final ClusterUnderTest cluster;
  private final Judges judges;
  private final EventPlayer player;
  private final OracleViolations violations;
  private final List<Branch> branches = new ArrayList<>();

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
    if (sequence.cluster().waitsSilently()) {
      env.aerospike().waitSilently();
    }
    cluster = new ClusterUnderTest(env);
    StoredAccounts accounts = new StoredAccounts(cluster.mesh());
    judges = new Judges(env, cluster, accounts, sequence.cluster().replicas());
    player = new EventPlayer(env, cluster, sequence.cluster(), judges.records());
    violations = new OracleViolations(env.engine());
    addOracles();
  }

  /** Adds the oracles of the random runs that check the minimum and the successor of a pod. */
  private void addOracles() {
    ObjectStore store = env.kubernetes().store();
    HolderTracker holders =
        new HolderTracker(env.engine(), env.kubernetes(), env.aerospike(), env.operator());
    SuccessorOracle successors =
        new SuccessorOracle(
            env.kubernetes(), env.aerospike(), new DelayedWriteDetector(), violations);
    store.listen(holders);
    cluster.mesh().listen(holders);
    store.listen(new MinimumOracle(env.engine(), store, cluster.mesh(), holders, violations));
    store.listen(successors);
    env.operator().addListener(successors);
  }

  static Result run(Sequence sequence, int traceKept) {
    SequenceRun run = new SequenceRun(sequence, traceKept);
    run.judges.run(
        () -> {
          run.playEvents();
          run.recover();
        });
    return new Result(
        sequence, run.judges.failure(), run.branches, run.env.engine().trace().latest());
  }

  private void playEvents() {
    player.createCluster();
    if (judges.await(this::isCreated, Judges.LONGEST_WAIT_SECONDS)) {
      judges.deletes().deleteRecords();
    } else {
      judges.fail(new Failure(Requirement.SEQUENCE_RUNS, "the cluster does not form"));
    }
    judges.awaitQuiet();
    cluster.mesh().setMigrationRate(SLOW);
    for (Event event : sequence.events()) {
      awaitAddedPods(event);
      if (!await(event.timing()) || !isPossible(event)) {
        judges.fail(new Failure(Requirement.SEQUENCE_RUNS, "impossible: " + event));
        return;
      }
      play(event.action(), event.pods());
    }

    for (Timing timing : Timing.values()) {
      if (await(timing)) {
        branch(timing);
      }
    }
  }

  private boolean isCreated() {
    int pods = sequence.cluster().pods();
    return cluster.mesh().running().stream().filter(one -> one.isStableMemberOf(pods)).count()
        == pods;
  }

  /** A scale-up adds its pods one after the other. */
  private void awaitAddedPods(Event event) {
    List<Integer> added =
        event.pods().stream().filter(pod -> !cluster.pods().contains(pod)).toList();
    if (event.timing() == Timing.MEANWHILE) {
      judges.await(
          () -> added.stream().allMatch(pod -> cluster.runningServer(pod).isPresent()),
          Judges.LONGEST_WAIT_SECONDS);
    }
  }

  /** Returns false if that moment does not come. */
  private boolean await(Timing timing) {
    return switch (timing) {
      case DURING_WAIT -> judges.awaitWaitingPod();
      case MEANWHILE -> judges.awaitMigration();
      case THEN -> judges.awaitQuiet();
    };
  }

  /**
   * Ends the faults in the most dangerous order. The pod with the oldest records returns first, and
   * the operator returns last.
   */
  private void recover() {
    cluster.mesh().setMigrationRate(MeshSettings.fast().migrationRate());
    for (int pod : cluster.stopped()) {
      play(Change.START, List.of(pod));
      judges.await(() -> cluster.haveAllJoined() || judges.isQuiet(), Judges.LONGEST_WAIT_SECONDS);
    }
    for (int pod : cluster.pods()) {
      if (cluster.isCutOff(pod)) {
        play(Change.RECONNECT, List.of(pod));
      }
    }
    if (!cluster.operatorRuns()) {
      judges.awaitQuiet();
      play(Change.START_OPERATOR, List.of());
    }

    for (int followed = 0; followed < MOST_ADVICE && !awaitService(); followed++) {
      Stream.of(Advice.values())
          .filter(player::canDo)
          .findFirst()
          .ifPresent(advice -> play(advice, List.of()));
    }
    if (!awaitService()) {
      judges.fail(
          new Failure(Requirement.SERVICE_RETURNS, "all pods can run, but no cluster serves"));
    }
    if (sequence.mustKeepDeletes()) {
      judges.deletes().requireNoneReturned("after a single event");
    }
    judges.end();
    violations
        .all()
        .forEach(found -> judges.fail(new Failure(Requirement.ORACLES_PASS, found.toString())));
  }

  private void play(Event.Action action, List<Integer> pods) {
    if (judges.failure().isEmpty()) {
      player.play(action, pods);
      judges.eventHappened();
    }
  }

  private boolean awaitService() {
    judges.awaitQuiet();
    return judges.await(cluster::serves, Judges.QUIET_SECONDS);
  }

  private void branch(Timing timing) {
    if (player.hasOwnMinimum()) {
      return;
    }
    List<Event> events =
        Stream.<Event.Action>concat(Stream.of(Change.values()), Stream.of(Advice.values()))
            .flatMap(action -> targets(action).map(pods -> new Event(timing, action, pods)))
            .filter(event -> timing != Timing.DURING_WAIT || !event.pods().isEmpty())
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
            judges.records().state(),
            cluster.status().problems().stream()
                .filter(Problem::needsPerson)
                .map(Problem::reason)
                // This report changes neither the operator's behavior nor the user's.
                .filter(reason -> reason != Reason.DELETED_RECORDS_MAY_HAVE_RETURNED)
                .distinct()
                .toList())
        .toString();
  }

  private String state(int pod) {
    return String.join(
        " ",
        judges.processState(pod),
        judges.outages().state(pod),
        cluster.data(pod).isEmpty() ? "empty" : judges.isUpToDate(pod) ? "current" : "outdated");
  }
}
