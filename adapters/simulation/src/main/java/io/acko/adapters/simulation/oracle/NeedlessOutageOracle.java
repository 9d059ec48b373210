package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the operator's {@code min-cluster-size} stops no server while that server and its
 * connected peers have a current copy of every stored record.
 *
 * <p>Such an outage must never happen during creation, a planned change or a drain, or when a
 * stable cluster has a failure. If a failure coincides with a change of members, the operator may
 * have to lower the minimum first, and gets the time of an {@link OperatorReaction} for that.
 * Nothing is checked while the cluster hibernates or resumes, or while the spec sets its own {@code
 * min-cluster-size}. A cluster that was created again on its old PVCs may wait for all its pods.
 */
public final class NeedlessOutageOracle implements Oracle, MeshListener {
  /** Servers that start together need this long to find each other. */
  private static final Duration DISCOVERY_TIME = Duration.ofSeconds(2);

  private final SimulationEngine engine;
  private final Mesh mesh;
  private final HolderTracker tracker;
  private final OracleViolations violations;

  /** The volumes of the servers on all sides of a split, until they are in one stable cluster. */
  private final List<Holders.Volume> servedApart = new ArrayList<>();

  private Optional<Instant> outageSince = Optional.empty();

  /**
   * When the last fault happened, or when {@link MinimumPolicy#overridden} was last true. Cleared
   * once the operator has seen a stable cluster.
   */
  private Optional<Instant> lastDisturbance = Optional.empty();

  public NeedlessOutageOracle(
      SimulationEngine engine, Mesh mesh, HolderTracker tracker, OracleViolations violations) {
    this.engine = engine;
    this.mesh = mesh;
    this.tracker = tracker;
    this.violations = violations;
    tracker.afterEachSample(this::check);
  }

  @Override
  public void failed(Server server) {
    markDisturbance();
  }

  @Override
  public void isolated(Server server) {
    markDisturbance();
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOfDatabasePod()
        && change.isRemoved()
        && !change.before().terminating()
        && !isPlanned(change.by())) {
      markDisturbance();
    }
  }

  private static boolean isPlanned(StoreWriter by) {
    return by == StoreWriter.OPERATOR
        || by == StoreWriter.DRAIN
        || by == StoreWriter.STATEFUL_SET_CONTROLLER;
  }

  private void markDisturbance() {
    lastDisturbance = Optional.of(engine.now());
  }

  /** Each side of a split accepts writes that the other side lacks, until they have migrated. */
  private void trackSplits() {
    List<Server> serving =
        mesh.running().stream().filter(one -> one.clusterView().size() > 0).toList();
    if (serving.stream()
            .filter(one -> one.isStableMemberOf(one.clusterView().size()))
            .map(one -> one.clusterView().key())
            .distinct()
            .count()
        > 1) {
      tracker.volumesOf(serving).stream()
          .filter(one -> !servedApart.contains(one))
          .forEach(servedApart::add);
    } else if (serving.stream().allMatch(one -> one.isStableMemberOf(serving.size()))
        && haveAllWrites(serving)) {
      servedApart.clear();
    }
  }

  private boolean haveAllWrites(List<Server> group) {
    return tracker
        .volumesOf(group)
        .containsAll(servedApart.stream().filter(tracker::stillHasContent).toList());
  }

  private void check() {
    trackSplits();
    if (tracker.policy().overridden()) {
      markDisturbance();
      outageSince = Optional.empty();
      return;
    }

    Optional<Server> refusing = mesh.running().stream().filter(this::refusesNeedlessly).findFirst();
    if (refusing.isEmpty()) {
      outageSince = Optional.empty();
      if (lastDisturbance.filter(tracker.reaction()::isDueFor).isPresent()
          && isSettled()
          && tracker.holders().absentFrom(tracker.volumesOf(mesh.running())).isEmpty()) {
        lastDisturbance = Optional.empty();
      }
    } else if (outageSince.isEmpty()) {
      outageSince = Optional.of(engine.now());
    } else if (isOverdue(outageSince.get())) {
      report(refusing.get());
      outageSince = Optional.empty();
    }
  }

  private boolean refusesNeedlessly(Server server) {
    if (server.minClusterSize() <= 1 || server.isCutOff()) {
      return false;
    }
    List<Server> group = server.connectedServers();
    return !group.isEmpty()
        && server.minClusterSize() > group.size()
        && !tracker.lacksPodsOfRecreatedCluster(group)
        && haveAllWrites(group)
        && (lastDisturbance.isEmpty() ? tracker.isComplete(group) : tracker.isKnownComplete(group));
  }

  private boolean isSettled() {
    return tracker.isObserved() && !tracker.hasJoiners();
  }

  private boolean isOverdue(Instant since) {
    return (lastDisturbance.isEmpty() || isSettled())
        ? !engine.now().isBefore(since.plus(DISCOVERY_TIME))
        : tracker.reaction().isDueFor(since);
  }

  private void report(Server server) {
    violations.reportNonBlocking(
        this,
        "server %s refuses service with min-cluster-size %d, although the servers %s have every record of the pods %s"
            .formatted(
                server,
                server.minClusterSize(),
                server.connectedServers(),
                tracker.holders().volumes().stream().map(Holders.Volume::pod).toList()));
  }
}
