package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that the status reports the acknowledged writes that are lost when all servers with a copy
 * are killed before they flush them. It does not matter whether the same pods return, or other pods
 * start on their volumes.
 *
 * <p>The report is due when the cluster is stable again, and the operator had the time of an {@link
 * OperatorReaction} to see that. No report is required if the operator could not know of the loss:
 *
 * <ul>
 *   <li>The operator had not yet seen that the killed servers hold the records.
 *   <li>A pod was replaced before the operator had time to see its failure. That looks like an
 *       ordinary deletion, in which the server flushes its writes.
 *   <li>The cluster or its status was deleted.
 * </ul>
 */
public final class RecentWritesOracle implements Oracle, MeshListener {
  private static final List<Reason> REPORTS =
      List.of(
          Reason.RECENT_WRITES_MAY_BE_LOST,
          Reason.RECORDS_MAY_BE_LOST,
          Reason.RECORDS_MAY_BE_OVERWRITTEN);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final Mesh mesh;
  private final SimulatedClient client;
  private final HolderTracker tracker;
  private final OracleViolations violations;

  /** The keys that the server which is being killed had just before. */
  private List<String> keysBeforeKill = List.of();

  /** The killed servers whose pods have not started another server yet. */
  private final List<Kill> kills = new ArrayList<>();

  /** The killed servers of a loss that the status has not reported; empty if there is none. */
  private List<Server> unreported = List.of();

  private String lostKey = "";
  private boolean operatorSawFailures;

  /** Since when the operator could see the failures, and later the stable cluster. */
  private Optional<Instant> visibleSince = Optional.empty();

  /** A killed server, and the keys whose acknowledged write it had not flushed. */
  private record Kill(Server server, Set<String> unflushed) {}

  public RecentWritesOracle(
      SimulationEngine engine,
      ObjectStore store,
      Mesh mesh,
      SimulatedClient client,
      HolderTracker tracker,
      OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.mesh = mesh;
    this.client = client;
    this.tracker = tracker;
    this.violations = violations;
    tracker.afterEachSample(this::check);
  }

  @Override
  public void started(Server server) {
    kills.removeIf(
        kill ->
            !Collections.disjoint(
                kill.server().startParameters().names(), server.startParameters().names()));
  }

  @Override
  public void beforeKill(Server server) {
    keysBeforeKill = held(server);
  }

  @Override
  public void failed(Server server) {
    if (server.isRunning() || !new DataFiles(server, client.namespace()).areOnLastingPvcs(store)) {
      return;
    }
    Set<String> unflushed = new TreeSet<>(keysBeforeKill);
    held(server).forEach(unflushed::remove);
    kills.add(new Kill(server, unflushed));
    if (unflushed.isEmpty() || !unreported.isEmpty()) {
      return;
    }
    Set<String> lost = new TreeSet<>(unflushed);
    mesh.data().stream()
        .filter(data -> data.namespace().equals(client.namespace()))
        .forEach(data -> client.currentIn(data).forEach(lost::remove));
    lost.stream().findFirst().ifPresent(this::noteLoss);
  }

  private List<String> held(Server server) {
    return server.nodeNamespace(client.namespace()).map(client::currentIn).orElse(List.of());
  }

  private void noteLoss(String key) {
    List<Server> killed =
        kills.stream().filter(kill -> kill.unflushed().contains(key)).map(Kill::server).toList();
    boolean wereKnownHolders =
        tracker.isObserved()
            && tracker.holders().volumes().containsAll(tracker.volumesOf(killed))
            && killed.size() >= tracker.holders().replicas();
    if (wereKnownHolders && !tracker.policy().expendable().contains(client.namespace())) {
      unreported = killed;
      lostKey = key;
      operatorSawFailures = false;
      visibleSince = Optional.empty();
    }
  }

  private void check() {
    if (unreported.isEmpty()) {
      return;
    }
    boolean hasLostEvidence =
        !operatorSawFailures && !unreported.stream().allMatch(server -> podOf(server).isPresent());
    if (hasLostEvidence
        || store.list(Kinds.CLUSTER).stream().noneMatch(RecentWritesOracle::owesReport)) {
      unreported = List.of();
      return;
    }
    boolean isVisible =
        operatorSawFailures ? isStable() : unreported.stream().allMatch(this::showsFailure);
    visibleSince = isVisible ? Optional.of(visibleSince.orElse(engine.now())) : Optional.empty();
    if (visibleSince.filter(tracker.reaction()::isDueFor).isEmpty()) {
      return;
    }
    if (operatorSawFailures) {
      violations.reportBlocking(
          this,
          "the servers %s were killed before they had flushed %s, but the status reports no loss"
              .formatted(unreported, lostKey));
      unreported = List.of();
    }
    operatorSawFailures = true;
    visibleSince = Optional.empty();
  }

  /** Returns whether the cluster still has its history, and its status shows no loss. */
  private static boolean owesReport(StoredObject cluster) {
    ClusterStatus status = cluster.clusterStatus();
    return !cluster.terminating()
        && status.operatorState().disruption().lastStable().isPresent()
        && REPORTS.stream().noneMatch(reason -> status.problem(reason).isPresent());
  }

  private Optional<StoredObject> podOf(Server server) {
    return store.list(Kinds.POD).stream()
        .filter(pod -> pod.uid().text().equals(server.startParameters().podUid()))
        .findFirst();
  }

  /** The pod on a dead machine looks healthy until Kubernetes marks that machine as unreachable. */
  private boolean showsFailure(Server server) {
    PodState state = podOf(server).orElseThrow().pod();
    return state.nodeUnreachable()
        || !state.running()
        || !state.address().equals(server.startParameters().address());
  }

  private boolean isStable() {
    List<Server> running = mesh.running();
    return !running.isEmpty()
        && running.size()
            == store.list(Kinds.STATEFUL_SET).stream().mapToInt(StoredObject::replicas).sum()
        && running.stream().allMatch(server -> server.isStableMemberOf(running.size()));
  }
}
