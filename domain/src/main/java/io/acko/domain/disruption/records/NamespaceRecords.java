package io.acko.domain.disruption.records;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.placement.Placement;
import io.acko.domain.placement.Placements;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.ReplicatedStorage;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Store;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Where the records of one Aerospike namespace are now. It combines the recorded {@link Placements}
 * with the {@link StoreState} that one observation shows for each store.
 *
 * <p>The pods whose stores are in a placement are the <i>holders</i>. A pod is no longer a holder
 * once the cluster has <i>recovered</i> without it, which means that the other pods have copied its
 * records.
 */
public final class NamespaceRecords {
  private final ObservedCluster observed;
  private final PersistedOperatorState operatorState;
  private final String name;
  private final NamespaceHistory history;
  private final List<String> holders;

  private final boolean stored;

  // A state needs the parsed server configuration, and one reconcile asks for it many times.
  private final Map<String, StoreState> states = new TreeMap<>();

  /** Compares the history of a namespace with an observation. */
  public NamespaceRecords(
      ObservedCluster observed,
      PersistedOperatorState operatorState,
      String name,
      NamespaceHistory history) {
    this.observed = observed;
    this.operatorState = operatorState;
    this.name = name;
    this.history = history;
    this.holders = history.placements().stores();
    this.stored = hasStore(store -> !store.pvcs().isEmpty()) && isStoredBySpec();
  }

  public String name() {
    return name;
  }

  public NamespaceHistory history() {
    return history;
  }

  /** Returns what the servers report about the namespace. */
  public NamespaceReports reports() {
    return new NamespaceReports(observed, name);
  }

  /** Returns the names of the holders, in alphabetical order. */
  public List<String> holders() {
    return holders;
  }

  /** Returns the comparison of a pod's store with the observation; empty if it has no store. */
  public Optional<StoreInspection> inspect(String pod) {
    return Optional.ofNullable(history.stores().get(pod))
        .map(store -> new StoreInspection(observed, operatorState, name, pod, store));
  }

  /** Returns the state of a pod's store. It is unknown if the history does not describe one. */
  public StoreState state(String pod) {
    return states.computeIfAbsent(
        pod, _ -> inspect(pod).map(StoreInspection::state).orElse(StoreState.UNKNOWN));
  }

  /** Returns what has become of the server with which the pod's store was recorded. */
  public ServerFate fate(String pod) {
    return inspect(pod).map(StoreInspection::fate).orElse(ServerFate.UNKNOWN);
  }

  /** Returns the holders whose stores are not gone, whether or not their servers run. */
  public List<String> intact() {
    return holdersIn(StoreState.CURRENT, StoreState.BEHIND, StoreState.UNKNOWN);
  }

  /** Returns the holders whose servers have stopped, and whose stores are or may be gone. */
  public List<String> mayBeLost() {
    return holdersIn(StoreState.UNKNOWN, StoreState.GONE).stream()
        .filter(pod -> fate(pod).hasStopped())
        .toList();
  }

  /**
   * Returns the holders that have left, and have returned with a new store that is still being
   * filled. The oldest placement lacks them, because their former stores were subtracted from it.
   */
  public List<String> returnedEmpty() {
    List<Placement> all = history.placements().all();
    return holders.stream()
        .filter(pod -> operatorState.disruption().lostNodes().containsKey(pod))
        .filter(pod -> !all.getFirst().stores().contains(pod))
        .toList();
  }

  /** Returns the holders whose stores are gone. */
  public List<String> gone() {
    return holdersIn(StoreState.GONE);
  }

  /** Returns the holders whose servers have stopped or restarted since they were recorded. */
  public List<String> stopped() {
    return holders.stream().filter(pod -> fate(pod).hasStopped()).toList();
  }

  private List<String> holdersIn(StoreState... selected) {
    return holders.stream().filter(pod -> List.of(selected).contains(state(pod))).toList();
  }

  /** Returns whether the cluster has recovered without this pod. */
  public boolean wasLeftBehind(String pod) {
    return history.stores().containsKey(pod) && !holders.contains(pod);
  }

  /** Returns where the records that still exist can be. */
  public Placements remaining() {
    return history.placements().without(gone());
  }

  /**
   * Returns the placements that a cluster needs before it may serve. After a possible loss, that
   * includes the pods that were left behind, because their older copies are the best that remain.
   */
  public Placements needed() {
    if (!history.placements().mayHaveAllCopies(gone())) {
      return remaining();
    }
    List<String> all =
        history.stores().keySet().stream().filter(pod -> state(pod) != StoreState.GONE).toList();
    return Placements.of(all, 1);
  }

  /**
   * Returns whether these pods together could hold all current copies of some record. A pod that
   * the history does not know counts like a holder, because it may have joined unobserved.
   */
  public boolean couldHoldAllCopies(Collection<String> pods) {
    List<String> unknown = pods.stream().filter(pod -> !history.stores().containsKey(pod)).toList();
    Placements placements = history.placements();
    return (unknown.isEmpty() ? placements : placements.joinedBy(unknown, reports().factor()))
        .mayHaveAllCopies(pods);
  }

  /**
   * Returns whether one of these pods may serve the namespace without having all its records. That
   * is not so while only the first pod of a rolling restart has a new namespace: that pod has every
   * record, and the other pods accept no requests for the namespace.
   */
  public boolean mayBeOverwrittenBy(List<String> pods) {
    return reports().podsThatMayHaveIt(pods).stream()
        .anyMatch(pod -> !holders.equals(List.of(pod)));
  }

  /**
   * Returns whether some pods keep the records on PVCs in a restart. The applied spec shows a
   * change only when all pods have been restarted. A namespace that moves to PVCs therefore counts
   * as soon as one pod has its file there.
   */
  public boolean isStored() {
    return stored;
  }

  private boolean isStoredBySpec() {
    ObjectNames names = observed.names();
    ClusterSpec applied = observed.resource().appliedSpec().orElse(observed.spec());
    return NonPersistentNamespaces.survivesRestart(applied, names, name)
        || (NonPersistentNamespaces.survivesRestart(observed.spec(), names, name)
            && (!ServerConfig.namespaceNames(applied).contains(name)
                || hasStore(Store::hasFileOnPvc)));
  }

  private boolean hasStore(Predicate<Store> test) {
    return history.stores().values().stream().anyMatch(test);
  }

  /**
   * Returns whether {@code min-cluster-size} protects the namespace. It does so for a stored
   * namespace, unless that is a cache or has replication factor 1. With one replica, every restart
   * would stop the cluster.
   */
  public boolean isProtected() {
    return !observed.resource().lifecycle().cacheNamespaces().contains(name)
        && isReplicated()
        && isStored();
  }

  /**
   * A raised factor counts as soon as the servers have it, although the records have one replica
   * until the migrations end. A node that runs alone has one replica whatever its factor is, so the
   * specs then decide.
   */
  private boolean isReplicated() {
    NamespaceReports reports = reports();
    boolean hadReplicas = history.placements().all().stream().anyMatch(one -> one.copies() > 1);
    return (hadReplicas && reports.factorOfServers().isEmpty())
        || reports.factor() > 1
        || (holders.size() == 1 && isReplicatedBySpec());
  }

  private boolean isReplicatedBySpec() {
    return observed
        .resource()
        .desiredAndAppliedSpecs()
        .anyMatch(spec -> ReplicatedStorage.factors(spec, observed.names()).containsKey(name));
  }
}
