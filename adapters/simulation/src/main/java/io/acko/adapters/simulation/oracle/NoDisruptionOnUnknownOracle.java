package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.spec.Uid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that a reconcile disrupts nothing while any Aerospike node's state is unknown. Some
 * hibernations are exempt, see {@link #mayHibernateUnchecked}.
 *
 * <p>The pod that is being replaced, or removed with {@code maxIgnorablePods}, may have an unknown
 * state in any of these cases:
 *
 * <ul>
 *   <li>All other nodes report a cluster without that pod.
 *   <li>The pod is the only Aerospike node, its Kubernetes node is unreachable, and the user has
 *       allowed the data loss.
 *   <li>The pod is being replaced, and {@linkplain #membersOnAnotherPort can never respond}.
 * </ul>
 */
public final class NoDisruptionOnUnknownOracle implements Oracle {
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final OracleViolations violations;
  private final Map<ClusterKey, SortedMap<String, Reading<AerospikeNodeInfo>>> answers =
      new TreeMap<>();

  /** The result of {@link #membersOnAnotherPort} at the operator's last query. */
  private List<Uid> onAnotherPort = List.of();

  /** The UIDs of the pods whose Kubernetes node has been unreachable. */
  private final Set<String> lostPods = new TreeSet<>();

  /** The StatefulSet with which a hibernation began. Stopping the others is the same disruption. */
  private Optional<String> firstHibernated = Optional.empty();

  private boolean hibernationRequested;

  /**
   * The UIDs of the StatefulSets that have had a pod. Scaling any other StatefulSet stops no pod.
   */
  private final Set<String> podOwners = new TreeSet<>();

  /** The UIDs of the scheduled pods. If no pod is scheduled, there is no server to query. */
  private final Set<String> scheduled = new TreeSet<>();

  public NoDisruptionOnUnknownOracle(
      ObjectStore store, SimulatedAerospike aerospike, OracleViolations violations) {
    this.store = store;
    this.aerospike = aerospike;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER)) {
      hibernationRequested = LifecycleSettings.in(change.after().spec()).isHibernated();
    } else if (change.isOf(Kinds.STATEFUL_SET)
        && change.after().replicas() != change.before().replicas()) {
      firstHibernated =
          firstHibernated
              .or(() -> Optional.of(change.key().name()))
              .filter(_ -> hibernationRequested && change.after().replicas() == 0);
    }
    if (change.isOfDatabasePod()) {
      change.after().owner().map(Uid::text).ifPresent(podOwners::add);
      if (change.kind() == StoreChange.Kind.DELETED) {
        scheduled.remove(change.after().uid().text());
      } else if (!change.after().pod().node().isEmpty()) {
        scheduled.add(change.after().uid().text());
      }
    }
    if (change.isOfDatabasePod() && change.after().pod().nodeUnreachable()) {
      lostPods.add(change.after().uid().text());
    }
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    answers.remove(key);
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.NodesRead(var nodes)) {
      answers.put(key, nodes);
      onAnotherPort = membersOnAnotherPort();
    }
    if (call instanceof IoRequest.Write(var owner, WriteStep step)
        && stopsPod(step)
        && !(scheduled.isEmpty() && owner.annotations().containsKey(DataLossOverride.ANNOTATION))
        && !mayHibernateUnchecked(step, owner)) {
      SortedMap<String, Reading<AerospikeNodeInfo>> nodes =
          new TreeMap<>(answers.getOrDefault(key, Collections.emptySortedMap()));
      if (step instanceof WriteStep.RestartPod restart) {
        if (nodes.keySet().equals(Set.of(restart.pod())) && isLostWithOverride(restart, owner)) {
          return;
        }
        if (hasLeft(restart.pod(), nodes) || onAnotherPort.contains(restart.precondition().uid())) {
          nodes.remove(restart.pod());
        }
      } else if (step instanceof WriteStep.Scale scale
          && owner.spec().rackConfig().maxIgnorablePods().of(scale.from()) > 0) {
        String removed = scale.target().name() + "-" + scale.replicas();
        if (hasLeft(removed, nodes)) {
          nodes.remove(removed);
        }
      }
      evaluate(step, nodes);
    }
  }

  /**
   * Returns whether a hibernation may scale a StatefulSet to zero without checking the nodes. This
   * is allowed if the user accepts the data loss, or if another StatefulSet was already stopped.
   */
  private boolean mayHibernateUnchecked(WriteStep step, ClusterResource cluster) {
    return step instanceof WriteStep.Scale scale
        && scale.replicas() == 0
        && cluster.lifecycle().isHibernated()
        && (cluster.annotations().containsKey(DataLossOverride.ANNOTATION)
            || firstHibernated.filter(first -> !first.equals(step.target().name())).isPresent());
  }

  private boolean stopsPod(WriteStep step) {
    return step.disrupts()
        && (!(step instanceof WriteStep.Scale scale)
            || podOwners.contains(scale.precondition().uid().text()));
  }

  private boolean isLostWithOverride(WriteStep.RestartPod restart, ClusterResource cluster) {
    return restart.method() == WriteStep.RemovalMethod.FORCE
        && lostPods.contains(restart.precondition().uid().text())
        && cluster.annotations().containsKey(DataLossOverride.ANNOTATION);
  }

  private static boolean hasLeft(String pod, SortedMap<String, Reading<AerospikeNodeInfo>> nodes) {
    return nodes.size() > 1
        && nodes.entrySet().stream()
            .filter(other -> !other.getKey().equals(pod))
            .allMatch(
                other ->
                    other
                        .getValue()
                        .flatMap(node -> node.membership().size())
                        .is(nodes.size() - 1));
  }

  /**
   * Returns the pods whose servers have joined, but listen on another port than the pod declares.
   * Such a server can never respond, and only replacing the pod fixes the port. The pod counts only
   * while all servers form one cluster without migrations.
   */
  private List<Uid> membersOnAnotherPort() {
    List<Server> servers = aerospike.mesh().running();
    return store.list(Kinds.POD).stream()
        .filter(aerospike::listensOnAnotherPort)
        .filter(_ -> servers.stream().allMatch(server -> server.isStableMemberOf(servers.size())))
        .map(StoredObject::uid)
        .toList();
  }

  private void evaluate(WriteStep step, SortedMap<String, Reading<AerospikeNodeInfo>> nodes) {
    if (nodes.isEmpty()) {
      violations.reportBlocking(this, step + " without querying any Aerospike node");
    }
    nodes.forEach(
        (pod, reading) ->
            reading
                .unknownReason()
                .or(() -> reading.known().flatMap(NoDisruptionOnUnknownOracle::open))
                .ifPresent(
                    why ->
                        violations.reportBlocking(this, step + " although " + pod + ": " + why)));
  }

  /** Returns why a required fact about the node is unknown; empty if all these facts are known. */
  private static Optional<String> open(AerospikeNodeInfo node) {
    return Stream.of(
            node.membership().size(),
            node.membership().key(),
            node.membership().integrity(),
            node.membership().member(),
            node.membership().stability(),
            node.migrations().allowed(),
            node.migrations().partitionsRemaining(),
            node.namespaces())
        .flatMap(fact -> fact.unknownReason().stream())
        .findFirst();
  }
}
