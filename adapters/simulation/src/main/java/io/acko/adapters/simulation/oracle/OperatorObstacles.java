package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import java.time.Duration;
import java.time.Instant;

/**
 * Tracks when something outside the operator last kept it from working. The class reads only the
 * simulated world, so a reconcile that fails without such a cause is no obstacle. The obstacles
 * are:
 *
 * <ul>
 *   <li>The process is stopped, paused or slowed down, lacks the lease, or has a wrong clock.
 *   <li>The API server fails a request, drops a watch, or applies a quota or a policy.
 *   <li>No server runs, or a running server cannot be queried or responds late.
 *   <li>The user has paused or deleted the cluster.
 * </ul>
 */
final class OperatorObstacles implements OperatorListener {
  private final SimulationEngine engine;
  private final SimulatedKubernetes kubernetes;
  private final SimulatedAerospike aerospike;
  private final SimulatedOperator operator;

  private Instant last;
  private long faultsSeen;

  OperatorObstacles(
      SimulationEngine engine,
      SimulatedKubernetes kubernetes,
      SimulatedAerospike aerospike,
      SimulatedOperator operator) {
    this.engine = engine;
    this.kubernetes = kubernetes;
    this.aerospike = aerospike;
    this.operator = operator;
    this.last = engine.now();
  }

  /**
   * Looks for obstacles, and returns the time since the last one. Call it every few seconds,
   * because some obstacles are visible only while they last.
   */
  Duration timeSinceLast() {
    long faults = faults();
    if (faults != faultsSeen || !canOperatorWork() || !canQueryAllServers()) {
      last = engine.now();
    }
    faultsSeen = faults;
    return Duration.between(last, engine.now());
  }

  @Override
  public void onCrash() {
    last = engine.now();
  }

  private long faults() {
    return kubernetes.api().injectedFaults()
        + kubernetes.watches().drops()
        + aerospike.delayedQueries()
        + operator.injectedDelays()
        + operator.clock().changeCount();
  }

  private boolean canOperatorWork() {
    return operator.canWork()
        && operator.clock().now().equals(engine.now())
        && !kubernetes.store().hasRestrictions()
        && kubernetes.store().list(Kinds.CLUSTER).stream()
            .anyMatch(cluster -> !cluster.terminating() && !cluster.spec().isTrue("paused"));
  }

  /** A server can outlive its pod, so the servers are counted as well as the pods. */
  private boolean canQueryAllServers() {
    int servers = aerospike.mesh().running().size();
    return servers > 0
        && kubernetes.store().list(Kinds.POD).stream().filter(this::canQuery).count() == servers;
  }

  private boolean canQuery(StoredObject pod) {
    return aerospike.server(pod.key()).filter(Server::isOpen).isPresent()
        && !pod.pod().nodeUnreachable()
        && !aerospike.listensOnAnotherPort(pod);
  }
}
