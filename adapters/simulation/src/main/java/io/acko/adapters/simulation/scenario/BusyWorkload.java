package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.server.Disturbances;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.SurplusStarts;
import io.acko.domain.pod.PortState;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Stops one pod at a time in a cluster on PVCs, while a client deletes and rewrites keys. Small
 * {@link Disturbances} hit at any moment. Each pod must start empty, unless {@link SurplusStarts}
 * knows an accepted reason against that.
 */
final class BusyWorkload {
  private static final Duration BETWEEN_DELETES = Duration.ofMillis(700);
  private static final Duration RECOVERY = Duration.ofMinutes(15);

  /** The ConfigMap has reached the pods by then. */
  private static final Duration WARM_UP = Duration.ofMinutes(3);

  /** A pod waits out a silence of 30 s, and its questions take time too. */
  private static final Duration LONGEST_DISTURBANCE = Duration.ofSeconds(20);

  /** The usual heartbeat timeout is 1.5 s. */
  private static final Duration LONGEST_STALL = Duration.ofMillis(1_400);

  private static final int DELETES_IN_A_STALL = 6;

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final HistoryLoad load;
  private final TrueClusterHealth health;
  private final RandomStream random;
  private boolean isOver;

  private enum Failure {
    CRASH,
    DELETION,
    PLANNED_RESTART,
    /** A crash, and another one of the same pod while it is filled. */
    CRASH_LOOP
  }

  private enum Disturbance {
    STALL,
    SLOW_RESPONSES,
    NAMES_UNRESOLVED,
    CONNECTIONS_REFUSED,
    CONNECTIONS_DROPPED
  }

  private BusyWorkload(SimulationEnvironment env, HistoryLoad load) {
    this.env = env;
    this.engine = env.engine();
    this.load = load;
    this.health = new TrueClusterHealth(env);
    this.random = engine.seed().stream("busy");
  }

  static void run(SimulationEnvironment env, HistoryLoad load) {
    new BusyWorkload(env, load).run();
  }

  private void run() {
    FaultScheduler scheduler = env.faultScheduler();
    RandomCluster cluster = new RandomCluster(env).choose();
    SpecBuilder spec = env.user().spec().pvcs(true).refill(false).zones(false);
    // With OrderedReady, the servers have no minimum, and so no pod has a witness of its own.
    spec.podManagement("Parallel").replicationFactor(Math.max(2, spec.replicationFactor()));
    spec.size(Math.clamp(spec.size(), spec.replicationFactor() + 1, 5));
    cluster.create(load, /* evictionProbability= */ 0);
    engine.run(WARM_UP);
    keepDeleting();
    if (scheduler.flag("busy", "disturbances", true)) {
      disturbLater(engine.seed().stream("disturbances"));
    }
    int failures = scheduler.number("busy", "failures", 1 + random.nextInt(2), /* fallback= */ 1);
    for (int turn = 0; turn < failures; turn++) {
      engine.run(random.between(Duration.ZERO, Duration.ofSeconds(90)));
      engine.runUntil(this::isSettled, RECOVERY);
      fail(Failure.values()[random.nextInt(Failure.values().length)], turn);
      engine.runUntil(() -> !health.isHealthy(), RECOVERY);
      engine.runUntil(this::isSettled, RECOVERY);
    }
    isOver = true;
  }

  private boolean isSettled() {
    return env.user().isInPhase(ClusterPhase.COMPLETED) && health.isHealthy();
  }

  private void fail(Failure failure, int turn) {
    List<StoredObject> pods = env.user().pods();
    ObjectKey pod = pods.get(random.nextInt(pods.size())).key();
    engine.addTrace("pod fault", failure.name(), pod.name());
    switch (failure) {
      case CRASH -> crash(pod);
      case DELETION -> env.user().delete(Kinds.POD, pod.name());
      case PLANNED_RESTART -> {
        env.user().spec().operation("PodRestart", "restart-" + turn, pod.name());
        env.user().applySpec();
      }
      case CRASH_LOOP -> {
        crash(pod);
        engine.runUntil(() -> isBeingFilled(pod) || isSettled(), RECOVERY);
        engine.run(random.between(Duration.ZERO, Duration.ofSeconds(20)));
        engine.addTrace("pod fault", Failure.CRASH.name(), pod.name());
        crash(pod);
      }
    }
  }

  private void crash(ObjectKey pod) {
    env.aerospike().kill(pod);
    env.kubernetes().crash(pod);
  }

  private boolean isBeingFilled(ObjectKey pod) {
    return env.aerospike()
        .server(pod)
        .filter(Server::isRunning)
        .filter(Server::hasMigrationsLeft)
        .isPresent();
  }

  private void keepDeleting() {
    if (!isOver) {
      load.replaceOneKey();
      engine.after(BETWEEN_DELETES, this::keepDeleting);
    }
  }

  /** The pause between two disturbances lets a pod get at least one response. */
  private void disturbLater(RandomStream own) {
    engine.after(
        own.between(Duration.ofSeconds(10), Duration.ofSeconds(40)),
        () -> {
          if (!isOver) {
            Disturbance kind = Disturbance.values()[own.nextInt(Disturbance.values().length)];
            engine.after(disturb(kind, own), () -> disturbLater(own));
          }
        });
  }

  /** Returns how long the disturbance lasts. */
  private Duration disturb(Disturbance kind, RandomStream own) {
    Duration length =
        own.between(
            Duration.ofSeconds(1), kind == Disturbance.STALL ? LONGEST_STALL : LONGEST_DISTURBANCE);
    long until = engine.now().plus(length).toEpochMilli();
    Disturbances disturbances = env.aerospike().mesh().disturbances();
    List<Server> servers = env.aerospike().mesh().running();
    Server server = servers.get(own.nextInt(servers.size()));
    engine.addTrace("fault", kind.name(), server + " for " + length);
    switch (kind) {
      case STALL -> {
        disturbances.stall(server, until);
        IntStream.range(0, DELETES_IN_A_STALL).forEach(_ -> load.replaceOneKey());
      }
      case SLOW_RESPONSES -> disturbances.delayResponses(server, until);
      case NAMES_UNRESOLVED -> disturbances.failConnections(PortState.UNRESOLVED, until);
      case CONNECTIONS_REFUSED -> disturbances.failConnections(PortState.REFUSED, until);
      case CONNECTIONS_DROPPED -> disturbances.failConnections(PortState.SILENT, until);
    }
    return length;
  }
}
