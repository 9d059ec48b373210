package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.application.port.kubernetes.LiveVersionReader.Failed;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides whether the operator has had enough time to react to a change of the servers.
 *
 * <p>Faults can delay the operator for any time, so a fixed deadline would cause false violations.
 * Instead, the operator gets three undisturbed reconciles in a row, and at least 20 seconds. In an
 * undisturbed reconcile, the cluster is not paused, every running server responds, and every
 * request to the API server succeeds.
 */
final class OperatorReaction implements OperatorListener {
  private static final int RECONCILES = 3;
  private static final Duration MIN_TIME = Duration.ofSeconds(20);

  private final SimulationEngine engine;
  private final Mesh mesh;
  private final Deque<Instant> undisturbedStarts = new ArrayDeque<>();
  private Instant start = Instant.MIN;

  /** The operator must have reacted to everything that happened before this time. */
  private Instant dueUpTo = Instant.MIN;

  private boolean readServers;
  private boolean disturbed;

  OperatorReaction(SimulationEngine engine, Mesh mesh) {
    this.engine = engine;
    this.mesh = mesh;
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
        dueUpTo = undisturbedStarts.removeFirst();
      }
    }
  }

  @Override
  public void onCrash() {
    undisturbedStarts.clear();
  }
}
