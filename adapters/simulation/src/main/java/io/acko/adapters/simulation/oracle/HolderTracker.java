package io.acko.adapters.simulation.oracle;

import static java.util.function.Predicate.not;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.conf.ConfBlock;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.PartitionTable;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.ServerStartParameters;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.adapters.simulation.oracle.Holders.Volume;
import io.acko.domain.status.DisruptionState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which PVCs hold the records (the {@link Holders}), and whether the operator had a chance
 * to observe them. The tracker reads the simulated servers about once a second, and never uses what
 * the operator has calculated.
 */
public final class HolderTracker implements Oracle, MeshListener {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final OperatorReaction reaction;
  private final List<Runnable> checks = new ArrayList<>();
  private final Map<String, Integer> erasures = new TreeMap<>();

  /** The latest server on each volume that still has its content. The server may have stopped. */
  private final Map<Volume, Server> servers =
      new TreeMap<>(Comparator.comparing(Volume::pvcUid).thenComparingInt(Volume::erasures));

  /** The volumes that were added while every record had a running copy, and are being filled. */
  private final List<Volume> joiners = new ArrayList<>();

  /**
   * The joiners whose servers were killed. Each has lost the records of its last second, after
   * their senders may have dropped them.
   */
  private final List<Volume> interrupted = new ArrayList<>();

  /** The earlier holders that the operator may still consider current. */
  private final List<Holders> earlier = new ArrayList<>();

  /**
   * The isolated servers whose replicas the other servers have already restored. A server that
   * returns while the others lack records stays in this list, because they cannot bring it up to
   * date.
   */
  private final List<Server> leftBehind = new ArrayList<>();

  /** Since when the servers that are not {@link #leftBehind} have lacked records. */
  private Optional<Instant> othersIncompleteSince = Optional.empty();

  /**
   * Whether the operator had time to react to that, before any server that was left behind
   * returned.
   */
  private boolean reactionWasDueBeforeRejoin;

  /** Whether a server is filling other storage. If that is memory, it is not among the joiners. */
  private boolean movesToOtherStorage;

  /** The persistent namespaces that had the replication factor 1 when the holders were recorded. */
  private List<String> unreplicated = List.of();

  /**
   * The pods that have started with a persistent namespace which their earlier server did not
   * store, by that namespace. They lack its records until the cluster is stable.
   */
  private final Map<String, List<String>> newlyStoring = new TreeMap<>();

  private Holders holders = Holders.NONE;
  private MinimumPolicy policy = MinimumPolicy.NONE;

  /**
   * When the members or the policy last changed; empty once the operator had a chance to apply that
   * change.
   */
  private Optional<Instant> unobservedChange = Optional.empty();

  private Instant nextSample = Instant.MIN;
  private boolean minimumMayBeTooLow;
  private boolean policyOutdated;

  /** Whether the resource was deleted, and its successor has not recorded its members yet. */
  private boolean historyDeleted;

  /**
   * Whether, at the last sample, the connected servers had a copy of every record, or all absent
   * holders had been erased.
   */
  private boolean complete = true;

  public HolderTracker(
      SimulationEngine engine,
      SimulatedKubernetes kubernetes,
      SimulatedAerospike aerospike,
      SimulatedOperator operator) {
    this.engine = engine;
    this.store = kubernetes.store();
    this.aerospike = aerospike;
    this.reaction = new OperatorReaction(engine, kubernetes, aerospike, operator);
    operator.addListener(reaction);
    engine.afterEachEvent(this::sampleIfDue);
  }

  void afterEachSample(Runnable check) {
    checks.add(check);
  }

  OperatorReaction reaction() {
    return reaction;
  }

  MinimumPolicy policy() {
    return policy;
  }

  Holders holders() {
    return holders;
  }

  /** Returns whether the operator had a chance to apply the last change of members or policy. */
  boolean isObserved() {
    return unobservedChange.isEmpty();
  }

  /**
   * Returns whether a change that the operator has not observed may need a higher {@code
   * min-cluster-size}. The departure of a member never needs a higher value.
   */
  boolean minimumMayBeTooLow() {
    return minimumMayBeTooLow;
  }

  /**
   * Returns whether every server of this group lacks a minimum, and one of them because its pod is
   * from the Go operator. Such a pod has no script that could set the minimum at a start.
   */
  boolean hasStartedWithoutMinimum(List<Server> group) {
    return group.stream().allMatch(server -> server.minClusterSize() == 1)
        && store.list(Kinds.POD).stream()
            .filter(pod -> aerospike.server(pod.key()).filter(group::contains).isPresent())
            .anyMatch(pod -> !aerospike.hasStartScript(pod));
  }

  /** Returns the volumes of the isolated servers whose replicas this group has already restored. */
  List<Volume> volumesLeftBehindBy(List<Server> group) {
    return volumesOf(leftBehind.stream().takeWhile(one -> !group.contains(one)).toList());
  }

  /**
   * Returns whether this group reaches its minimum size only with a server that was left behind,
   * and that returned before the operator could react to the failure of the other members.
   */
  boolean rejoinedServerMadeUpMinimum(List<Server> group) {
    List<Server> rejoined =
        group.stream().filter(one -> leftBehind.contains(one) && !one.isCutOff()).toList();
    return othersIncompleteSince.isPresent()
        && !reactionWasDueBeforeRejoin
        && rejoined.stream().anyMatch(one -> group.size() - rejoined.size() < one.minClusterSize());
  }

  /**
   * Returns whether the cluster was created again, and this group lacks some of its pods. The
   * record of which PVCs were complete was deleted with the former resource, so no operator could
   * know that the group has every record.
   */
  boolean lacksPodsOfRecreatedCluster(List<Server> group) {
    return historyDeleted
        && group.size()
            < Math.max(
                holders().volumes().size(),
                store.list(Kinds.STATEFUL_SET).stream()
                    .mapToInt(set -> set.spec().integer("replicas").orElse(0))
                    .sum());
  }

  boolean hasJoiners() {
    return !joiners.isEmpty() || movesToOtherStorage || !newlyStoring.isEmpty();
  }

  /** Returns whether these servers are certain to have a current copy of every stored record. */
  boolean isComplete(List<Server> group) {
    List<Volume> reliable = volumesOf(group).stream().filter(not(interrupted::contains)).toList();
    return holders.with(joiners).areCoveredBy(reliable)
        && newlyStoring.keySet().stream().noneMatch(name -> mayLackRecords(group, name));
  }

  /**
   * Returns whether a server of the group is being filled with a namespace, while a server outside
   * the group has records of that namespace, either on its PVC or in its memory.
   */
  private boolean mayLackRecords(List<Server> group, String namespace) {
    return volumesOf(group).stream()
            .map(Volume::pod)
            .anyMatch(newlyStoring.getOrDefault(namespace, List.of())::contains)
        && Stream.concat(servers.values().stream(), aerospike.mesh().running().stream())
            .filter(server -> !group.contains(server))
            .anyMatch(
                server ->
                    storedNames(server).contains(namespace) || hasInMemory(server, namespace));
  }

  private static boolean hasInMemory(Server server, String namespace) {
    return server.isRunning()
        && server.nodeNamespace(namespace).isPresent()
        && !storedNames(server).contains(namespace);
  }

  private static List<String> storedNames(Server server) {
    return persistentNamespaces(server).map(ConfBlock::name).toList();
  }

  /**
   * Like {@link #isComplete}, but the group must also be complete according to all {@link #earlier}
   * holders. The operator may not have seen yet that the records have moved.
   */
  boolean isKnownComplete(List<Server> group) {
    return isComplete(group)
        && earlier.stream().allMatch(one -> one.areCoveredBy(volumesOf(group)));
  }

  /**
   * Returns whether too many holders are absent from this group, according to both the current and
   * all {@link #earlier} holders. It then does not matter which holders the operator last observed.
   */
  boolean isKnownIncomplete(List<Server> group) {
    return Stream.concat(earlier.stream(), Stream.of(holders))
        .noneMatch(one -> one.areCoveredBy(volumesOf(group)));
  }

  boolean stillHasContent(Volume volume) {
    return servers.containsKey(volume);
  }

  List<Volume> volumesOf(List<Server> group) {
    return servers.entrySet().stream()
        .filter(entry -> group.contains(entry.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the data of the holders and joiners outside this group, by pod name. */
  Map<String, NodeNamespace> dataOutside(List<Server> group, String namespace) {
    Map<String, NodeNamespace> data = new TreeMap<>();
    for (Volume volume : holders.with(joiners).absentFrom(volumesOf(group))) {
      Optional.ofNullable(servers.get(volume))
          .flatMap(server -> server.nodeNamespace(namespace))
          .ifPresent(stored -> data.put(volume.pod(), stored));
    }
    return data;
  }

  @Override
  public void changed(StoreChange change) {
    policyOutdated |= change.isOf(Kinds.CLUSTER) || change.isOf(Kinds.STATEFUL_SET);
    if (!change.isOf(Kinds.CLUSTER)) {
      return;
    }
    if (change.isRemoved()) {
      historyDeleted = true;
    } else if (historyDeleted && hasHistory(change.after())) {
      historyDeleted = false;
      unobservedChange = Optional.of(engine.now());
    }
  }

  @Override
  public void started(Server server) {
    // The old files remain on the PVC, but their records are as unavailable as erased ones.
    List.copyOf(servers.keySet()).stream()
        .filter(volume -> server.startParameters().names().contains(volume.pod()))
        .filter(volume -> usesOtherFiles(servers.get(volume), server))
        .forEach(
            volume -> {
              erased(volume.pvcUid(), List.of());
              movesToOtherStorage = true;
            });
    volumeOf(server)
        .ifPresent(
            volume -> {
              trackNewlyStored(volume, server);
              servers.put(volume, server);
              if (complete && !holders.volumes().contains(volume)) {
                joiners.add(volume);
                markChange();
              }
            });
  }

  @Override
  public void failed(Server server) {
    if (!server.isCutOff()) {
      volumesOf(List.of(server)).stream().filter(joiners::contains).forEach(interrupted::add);
    }
  }

  private void trackNewlyStored(Volume volume, Server server) {
    Server former = servers.get(volume);
    for (String name : storedNames(server)) {
      boolean isNew =
          former == null
              ? aerospike.mesh().running().stream().anyMatch(other -> hasInMemory(other, name))
              : !storedNames(former).contains(name);
      if (isNew) {
        newlyStoring.computeIfAbsent(name, _ -> new ArrayList<>()).add(volume.pod());
        // Unlike markChange, this does not excuse a minimum that is too low.
        unobservedChange = Optional.of(engine.now());
      }
    }
  }

  private static boolean usesOtherFiles(@Nullable Server former, Server server) {
    return former != null
        && server.namespaces().stream()
            .map(NodeNamespace::namespace)
            .anyMatch(
                name ->
                    !new DataFiles(server, name)
                        .paths()
                        .containsAll(new DataFiles(former, name).paths()));
  }

  @Override
  public void erased(String volume, List<NodeNamespace> data) {
    String pvcUid = withoutSubPath(volume);
    if (servers.keySet().removeIf(one -> one.pvcUid().equals(pvcUid))) {
      erasures.merge(pvcUid, 1, Integer::sum);
    }
  }

  private void sampleIfDue() {
    if (engine.now().isBefore(nextSample)) {
      return;
    }
    nextSample = engine.now().plus(INTERVAL);
    reaction.checkDeadline();
    updatePolicy();

    List<Server> running = aerospike.mesh().running();
    List<Volume> present = volumesOf(running.stream().filter(one -> !one.isCutOff()).toList());
    complete =
        holders.areCoveredBy(present)
            || holders.absentFrom(present).stream().noneMatch(servers::containsKey);
    trackRejoins(running, present);
    trackRaisedFactors(running);
    if (isStable(running) && (complete || hasDesiredSize(running))) {
      setHolders(new Holders(present, replicas(running.getFirst())));
      unreplicated = withFactorOne(running.getFirst());
    }

    // A server refuses a min-cluster-size above its current cluster size, so the operator cannot
    // apply the change while a member is missing. While the servers form no cluster, the operator
    // cannot learn that the records have moved either.
    if (unobservedChange.filter(reaction::isDueFor).isPresent()
        && running.stream().anyMatch(server -> server.clusterView().size() > 0)
        && holders.with(joiners).absentFrom(present).stream().noneMatch(servers::containsKey)) {
      unobservedChange = Optional.empty();
      minimumMayBeTooLow = false;
      earlier.clear();
    }
    checks.forEach(Runnable::run);
  }

  /**
   * A namespace must be protected as soon as the servers have a factor above 1. Its records still
   * have one replica until the migrations have ended.
   */
  private void trackRaisedFactors(List<Server> running) {
    List<String> remaining =
        running.stream().map(HolderTracker::withFactorOne).flatMap(List::stream).toList();
    if (running.isEmpty() || remaining.containsAll(unreplicated)) {
      return;
    }
    unreplicated = unreplicated.stream().filter(remaining::contains).toList();
    earlier.add(holders);
    holders = new Holders(holders.volumes(), 1);
    markChange();
  }

  private static List<String> withFactorOne(Server server) {
    return persistentNamespaces(server)
        .map(ConfBlock::name)
        .filter(name -> server.setting(name, "replication-factor") == 1)
        .toList();
  }

  /** A server that returns to a cluster that has recovered without it is a new member. */
  private void trackRejoins(List<Server> running, List<Volume> present) {
    boolean othersComplete =
        leftBehind.isEmpty()
            || complete
            || holders.without(volumesOf(leftBehind)).areCoveredBy(present);
    if (othersComplete) {
      othersIncompleteSince = Optional.empty();
      reactionWasDueBeforeRejoin = false;
    } else {
      Instant since = othersIncompleteSince.orElse(engine.now());
      othersIncompleteSince = Optional.of(since);
      reactionWasDueBeforeRejoin |=
          leftBehind.stream().allMatch(HolderTracker::isApart) && reaction.isDueFor(since);
    }

    if (leftBehind.removeIf(
        server -> !isApart(server) && (othersComplete || !server.isRunning()))) {
      markChange();
    }
    List<Server> cutOff =
        running.stream().filter(one -> isApart(one) && !leftBehind.contains(one)).toList();
    if (!cutOff.isEmpty() && isStable(running.stream().filter(one -> !isApart(one)).toList())) {
      leftBehind.addAll(cutOff);
    }
  }

  /**
   * Returns whether a server is outside the cluster. It is either cut off from its peers, or it
   * runs without having joined, for example because it cannot resolve its seeds.
   */
  private static boolean isApart(Server server) {
    return server.isCutOff() || (server.isRunning() && server.clusterView().size() == 0);
  }

  private void updatePolicy() {
    if (!policyOutdated) {
      return;
    }
    policyOutdated = false;
    for (StoredObject cluster : store.list(Kinds.CLUSTER)) {
      MinimumPolicy next = MinimumPolicy.of(cluster, store.list(Kinds.STATEFUL_SET));
      if (!next.equals(policy)) {
        policy = next;
        markChange();
      }
    }
  }

  private void setHolders(Holders next) {
    joiners.clear();
    interrupted.clear();
    newlyStoring.clear();
    movesToOtherStorage = false;
    if (!next.equals(holders)) {
      earlier.add(holders);
      minimumMayBeTooLow |=
          next.replicas() != holders.replicas() || !holders.volumes().containsAll(next.volumes());
      unobservedChange = Optional.of(engine.now());
      holders = next;
    }
  }

  private void markChange() {
    minimumMayBeTooLow = true;
    unobservedChange = Optional.of(engine.now());
  }

  private static boolean isStable(List<Server> running) {
    return !running.isEmpty()
        && running.stream().allMatch(server -> server.isStableMemberOf(running.size()));
  }

  private boolean hasDesiredSize(List<Server> running) {
    return store.list(Kinds.POD).size() == running.size()
        && store.list(Kinds.CLUSTER).stream()
            .anyMatch(
                cluster ->
                    ExpectedState.document(cluster).integer("size").orElse(0) == running.size());
  }

  /**
   * Returns the smallest number of replicas among the persistent namespaces with a factor above 1,
   * or else 1.
   */
  private static int replicas(Server server) {
    return persistentNamespaces(server)
        .map(ConfBlock::name)
        .filter(name -> server.setting(name, "replication-factor") > 1)
        .mapToInt(name -> replicas(server, name))
        .min()
        .orElse(1);
  }

  /** A lower factor counts at once. A higher one creates no replica before the next rebalance. */
  private static int replicas(Server server, String namespace) {
    int factor = (int) server.setting(namespace, "replication-factor");
    int inTable =
        server
            .nodeNamespace(namespace)
            .map(NodeNamespace::partitionTable)
            .map(PartitionTable::replicas)
            .orElse(server.clusterView().size());
    return Math.min(factor, inTable);
  }

  /**
   * Returns whether no server was set to keep a second replica, or only one pod had the records.
   */
  boolean isUnreplicated(String namespace) {
    return unreplicated.contains(namespace) || holders.volumes().size() <= 1;
  }

  /** Returns the first PVC on which the server stores records. */
  private Optional<Volume> volumeOf(Server server) {
    ServerStartParameters start = server.startParameters();
    return persistentNamespaces(server)
        .map(namespace -> namespace.block("storage-engine"))
        .flatMap(
            storage ->
                Stream.concat(storage.values("file").stream(), storage.values("device").stream()))
        .map(path -> withoutSubPath(start.mounts().volume(path)))
        .filter(uid -> store.list(Kinds.PVC).stream().anyMatch(pvc -> pvc.uid().text().equals(uid)))
        .flatMap(
            uid ->
                store.list(Kinds.POD).stream()
                    .filter(pod -> start.names().contains(pod.key().name()))
                    .map(pod -> volume(pod, uid)))
        .findFirst();
  }

  private Volume volume(StoredObject pod, String pvcUid) {
    return new Volume(pod.key().name(), pvcUid, erasures.getOrDefault(pvcUid, 0));
  }

  private static Stream<ConfBlock> persistentNamespaces(Server server) {
    return server.startParameters().conf().namespaces().stream().filter(ServerConf::isPersistent);
  }

  private static String withoutSubPath(String volume) {
    return volume.split("/", 2)[0];
  }

  private static boolean hasHistory(StoredObject cluster) {
    DisruptionState state = cluster.clusterStatus().operatorState().disruption();
    return state.hasHistory();
  }
}
