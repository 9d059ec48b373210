package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks that the operator disrupts a pod only while all other Aerospike nodes are available:
 * ready, joined and not migrating.
 *
 * <p>An unavailable node is not a violation in these cases:
 *
 * <ul>
 *   <li>The node was still available at the operator's last info query.
 *   <li>The operator saw the node's pod without a server, and the pod is either no longer in the
 *       spec or covered by {@code maxIgnorablePods}.
 *   <li>The node cannot join because the cluster has its maximum size, and the disruption is a
 *       scale-down, which makes room for the node.
 * </ul>
 */
public final class AvailabilityOracle implements Oracle {
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final OracleViolations violations;

  /** The true state of the Aerospike nodes at the last info query of the current reconcile. */
  private final Map<ClusterKey, Map<String, Node>> asked = new TreeMap<>();

  /** Active while the current write is a delayed write from a former leader. */
  private final DelayedWriteDetector delayedWrite;

  private final ExemptionOracle exemptions;
  private final HibernationTracker hibernation = new HibernationTracker();
  private Optional<ObservedCluster> observed = Optional.empty();

  public AvailabilityOracle(
      ObjectStore store,
      SimulatedAerospike aerospike,
      DelayedWriteDetector delayedWrite,
      ExemptionOracle exemptions,
      OracleViolations violations) {
    this.exemptions = exemptions;
    this.store = store;
    this.aerospike = aerospike;
    this.delayedWrite = delayedWrite;
    this.violations = violations;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    asked.remove(key);
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.NodesRead) {
      asked.put(key, snapshot());
    } else if (response instanceof IoResponse.Observed(var result)) {
      observed = result.found();
    }
  }

  @Override
  public void changed(StoreChange change) {
    hibernation.changed(change);
    if (change.by() != StoreWriter.OPERATOR || change.kind() == StoreChange.Kind.ADDED) {
      return;
    }
    if (change.isOfDatabasePod()) {
      if (change.isRemoved() && !change.before().terminating() && change.before().pod().ready()) {
        disrupted(change.before(), Set.of());
      }
    } else if (change.isOf(Kinds.STATEFUL_SET)) {
      int before = change.before().replicas();
      if (change.after().replicas() < before) {
        store
            .get(change.key().sibling(Kinds.POD, change.key().name() + "-" + (before - 1)))
            .filter(pod -> pod.pod().ready())
            .ifPresent(pod -> disrupted(pod, refusedPods(store, aerospike)));
      }
    }
  }

  /** A batch is approved as a whole. {@link OneDisruptionOracle} checks its size. */
  private boolean restartsInBatches() {
    return store.list(Kinds.CLUSTER).stream()
        .anyMatch(cluster -> ClusterSpec.read(cluster.spec()).restartBatch().isPresent());
  }

  /** Returns the pods whose servers cannot join, because the cluster has its maximum size. */
  static Set<String> refusedPods(ObjectStore store, SimulatedAerospike aerospike) {
    long members =
        aerospike.mesh().running().stream()
            .filter(server -> server.clusterView().size() == ClusterSpec.MAX_SIZE)
            .count();
    if (members < ClusterSpec.MAX_SIZE) {
      return Set.of();
    }
    return store.list(Kinds.POD).stream()
        .map(StoredObject::key)
        .filter(
            pod ->
                aerospike
                    .server(pod)
                    .filter(server -> server.isRunning() && server.clusterView().size() == 0)
                    .isPresent())
        .map(ObjectKey::toString)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void disrupted(StoredObject pod, Set<String> refused) {
    if (asked.isEmpty() || (delayedWrite.isActive() && restartsInBatches())) {
      return;
    }
    String name = pod.key().toString();
    Map<String, Node> nodes = expected(snapshot(), name);
    nodes.keySet().removeAll(refused);
    Map<String, String> still = unavailable(nodes, name);
    boolean anyUnavailable = !still.isEmpty();
    asked
        .values()
        .forEach(
            then -> still.keySet().retainAll(unavailable(expected(then, name), name).keySet()));
    if (!still.isEmpty()) {
      violations.reportBlocking(
          this, name + " was disrupted while other nodes were unavailable: " + still);
    } else if (anyUnavailable && !restartsInBatches() && !hibernation.isAllowed()) {
      exemptions.use(Exemption.FAILURE_AFTER_LAST_CHECK);
    }
  }

  /**
   * Returns the nodes that must be available: all except the {@link #excluded} pods. The disrupted
   * pod is never left out.
   */
  private Map<String, Node> expected(Map<String, Node> nodes, String disrupted) {
    Map<String, Node> expected = new TreeMap<>(nodes);
    for (StoredObject set : store.list(Kinds.STATEFUL_SET)) {
      observed.stream()
          .flatMap(cluster -> excluded(cluster, set).stream())
          .map(pod -> set.key().sibling(Kinds.POD, pod).toString())
          .filter(pod -> !pod.equals(disrupted))
          .forEach(expected::remove);
    }
    return expected;
  }

  /**
   * Returns the pods of a StatefulSet that may be unavailable. The operator saw them without a
   * server, and they are no longer in the spec or are covered by {@code maxIgnorablePods}.
   */
  private static List<String> excluded(ObservedCluster cluster, StoredObject set) {
    ClusterSpec spec = cluster.resource().spec();
    int desired =
        IntStream.range(0, spec.racks().size())
            .filter(
                i ->
                    cluster
                        .resource()
                        .names()
                        .statefulSet(spec.racks().get(i).id())
                        .name()
                        .equals(set.key().name()))
            .map(spec.rackSizes()::get)
            .sum();
    int ignorable = spec.rackConfig().maxIgnorablePods().of(set.replicas());
    List<String> excluded = new ArrayList<>();
    for (int i = 0; i < set.replicas(); i++) {
      String pod = set.key().name() + "-" + i;
      boolean started =
          cluster.pod(pod).filter(one -> one.server() != ServerContainerState.ABSENT).isPresent();
      if (!started && (i >= desired || ignorable-- > 0)) {
        excluded.add(pod);
      }
    }
    return excluded;
  }

  private Map<String, Node> snapshot() {
    Map<String, Node> nodes = new TreeMap<>();
    for (StoredObject set : store.list(Kinds.STATEFUL_SET)) {
      for (int i = 0; i < set.replicas(); i++) {
        ObjectKey pod = set.key().sibling(Kinds.POD, set.key().name() + "-" + i);
        nodes.put(
            pod.toString(), new Node(podProblem(pod), aerospike.server(pod).map(Membership::of)));
      }
    }
    return nodes;
  }

  /**
   * Returns the unavailable nodes with the reason. Disrupting an isolated node does not affect the
   * others; {@link LastReplicaOracle} checks its data.
   */
  private static Map<String, String> unavailable(Map<String, Node> nodes, String disrupted) {
    Optional<Node> own = Optional.ofNullable(nodes.get(disrupted));
    Map<String, Node> others = new TreeMap<>(nodes);
    others.keySet().remove(disrupted);
    boolean apart =
        own.filter(node -> others.values().stream().noneMatch(other -> other.isWith(node)))
            .isPresent();
    Map<String, String> unavailable = new TreeMap<>();
    if (!apart) {
      others.forEach(
          (pod, node) ->
              node.unavailable(nodes.size()).ifPresent(why -> unavailable.put(pod, why)));
    }
    return unavailable;
  }

  private Optional<String> podProblem(ObjectKey pod) {
    Optional<StoredObject> found = store.get(pod);
    if (found.isEmpty()) {
      return Optional.of("missing");
    }
    if (found.get().terminating()
        || !(found.get().pod().ready() || awaitsSidecarFix(store, found.get()))) {
      return Optional.of("not ready");
    }
    return aerospike.server(pod).filter(Server::isOpen).isEmpty()
        ? Optional.of("server not running")
        : Optional.empty();
  }

  /**
   * Returns whether only a sidecar keeps an outdated pod unready. The server of such a pod is
   * available. If no other pod has a newly added Aerospike namespace, this pod must be restarted
   * last.
   */
  static boolean awaitsSidecarFix(ObjectStore store, StoredObject pod) {

    return pod.pod().containersReady()
        && !pod.terminating()
        && pod.unpullableContainer().isPresent()
        && isOutdated(store, pod);
  }

  /** Returns whether the pod's StatefulSet has a newer revision. */
  static boolean isOutdated(ObjectStore store, StoredObject pod) {
    Optional<String> revision = pod.label("controller-revision-hash");
    return store.list(Kinds.STATEFUL_SET).stream()
        .filter(set -> pod.owner().equals(Optional.of(set.uid())))
        .anyMatch(set -> !set.body().text("status", "updateRevision").equals(revision));
  }

  private record Node(Optional<String> podProblem, Optional<Membership> clusterView) {
    /** Nodes that have not joined any cluster share a key but are not in the same cluster. */
    boolean isWith(Node other) {
      return clusterView.filter(own -> own.size() > 0).isPresent()
          && clusterView.map(Membership::key).equals(other.clusterView.map(Membership::key));
    }

    Optional<String> unavailable(int members) {
      return podProblem.or(() -> clusterView.flatMap(server -> server.unsettled(members)));
    }
  }

  private record Membership(String key, boolean member, int size, boolean moving) {
    static Membership of(Server server) {
      return new Membership(
          server.clusterView().key(),
          server.clusterView().isMember(),
          server.clusterView().size(),
          server.namespaces().stream()
              .anyMatch(nodeNamespace -> nodeNamespace.counters().remaining() > 0));
    }

    Optional<String> unsettled(int members) {
      if (!member || size < members) {
        return Optional.of("not joined");
      }
      return moving ? Optional.of("migrating") : Optional.empty();
    }
  }
}
