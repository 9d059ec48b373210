package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.application.port.kubernetes.LiveVersionReader.Failed;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/**
 * Decides whether the operator has had enough time to react to a change of the servers.
 *
 * <p>Faults can delay the operator for any time, so a fixed deadline would cause false violations.
 * Instead, the operator gets three undisturbed reconciles in a row, and at least 20 seconds. In an
 * undisturbed reconcile, the cluster is not paused, every running server responds, and every
 * request to the API server succeeds.
 *
 * <p>A faulty operator may never complete such reconciles, because it fails by itself or does not
 * reconcile at all. Its time therefore also ends when it has met no {@linkplain OperatorObstacles
 * obstacle} for its maximum backoff and one more minute, which is six minutes by default.
 */
final class OperatorReaction implements OperatorListener {
  private static final int RECONCILES = 3;
  private static final Duration MIN_TIME = Duration.ofSeconds(20);

  /** Time for the jitter of the last backoff, and for the reconciles that follow it. */
  private static final Duration AFTER_BACKOFF = Duration.ofMinutes(1);

  private static final Duration OBSTACLE_INTERVAL = Duration.ofSeconds(5);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final Mesh mesh;
  private final OperatorObstacles obstacles;
  private final Deque<Instant> undisturbedStarts = new ArrayDeque<>();
  private Instant start = Instant.MIN;

  /** The operator must have reacted to everything that happened before this time. */
  private Instant dueUpTo = Instant.MIN;

  private Instant nextObstacleCheck = Instant.MIN;
  private boolean readServers;
  private boolean disturbed;

  OperatorReaction(
      SimulationEngine engine,
      SimulatedKubernetes kubernetes,
      SimulatedAerospike aerospike,
      SimulatedOperator operator) {
    this.engine = engine;
    this.store = kubernetes.store();
    this.mesh = aerospike.mesh();
    this.obstacles = new OperatorObstacles(engine, kubernetes, aerospike, operator);
    operator.addListener(obstacles);
  }

  /** Ends the time of an operator that nothing has hindered. Call it about once a second. */
  void checkDeadline() {
    if (engine.now().isBefore(nextObstacleCheck)) {
      return;
    }
    nextObstacleCheck = engine.now().plus(OBSTACLE_INTERVAL);
    Duration unhindered = obstacles.timeSinceLast();
    for (StoredObject cluster : store.list(Kinds.CLUSTER)) {
      // A backoff that began before the spec lowered the maximum still has its full length.
      Duration limit =
          Collections.max(
                  List.of(
                      BreakerLimits.maxBackoff(cluster.spec()),
                      BreakerLimits.maxBackoff(JsonObject.EMPTY)))
              .plus(AFTER_BACKOFF);
      if (unhindered.compareTo(limit) >= 0) {
        makeDueUpTo(engine.now().minus(limit));
      }
    }
  }

  private void makeDueUpTo(Instant time) {
    if (time.isAfter(dueUpTo)) {
      dueUpTo = time;
    }
  }

  /** Returns whether the operator must have reacted to something that happened at this time. */
  boolean isDueFor(Instant event) {
    return dueUpTo.isAfter(event);
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    start = engine.now();
    readServers = false;
    disturbed = false;
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.Observed(var result)) {
      disturbed |= result.found().filter(view -> !view.spec().paused()).isEmpty();
    } else if (response instanceof IoResponse.NodesRead(var nodes)) {
      readServers = true;
      disturbed |=
          nodes.values().stream().filter(node -> node.known().isPresent()).count()
              < mesh.running().size();
    } else if (response instanceof IoResponse.Executed(var outcome)) {
      disturbed |= !outcome.succeeded();
    } else if (response instanceof IoResponse.VersionsRead(var versions)) {
      disturbed |= versions instanceof Failed;
    }
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    if (disturbed || !end.report().earlyEndReason().isEmpty()) {
      undisturbedStarts.clear();
    } else if (readServers) {
      undisturbedStarts.add(start);
      while (undisturbedStarts.size() >= RECONCILES
          && !undisturbedStarts.getFirst().plus(MIN_TIME).isAfter(start)) {
        makeDueUpTo(undisturbedStarts.removeFirst());
      }
    }
  }

  @Override
  public void onCrash() {
    undisturbedStarts.clear();
  }
}
