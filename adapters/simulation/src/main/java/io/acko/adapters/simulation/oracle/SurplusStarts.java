package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentRuntime;
import io.acko.domain.manifest.OlderScripts;
import io.acko.domain.pod.witness.Doubt;
import io.acko.domain.pod.witness.NamespaceReport;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the starts at which a pod evidently could have started empty, so that {@link
 * Exemption#COLD_START} does not apply. It uses the true state of the servers, and neither the
 * pod's decision nor the operator's permission in the ConfigMap, because those are under test.
 *
 * <p>A start is evident if all of this holds:
 *
 * <ul>
 *   <li>The cluster has more pods than replicas, at least two replicas, and plenty of room.
 *   <li>The spec does not choose {@code Keep}, a cache or a commit on the master alone.
 *   <li>The operator has had time to see that, since the last edit of the size or the namespaces.
 *   <li>The pod was the only one that left a stable cluster, or it crashed while it was filled
 *       after such a start. Nothing else has failed since.
 *   <li>Its agent has had the time to question the members, and to refute each delete that timed
 *       out.
 *   <li>The pod was never without responses for as long as it waits for one.
 * </ul>
 *
 * <p>This listener must be registered before the listeners that query it.
 */
public final class SurplusStarts implements Oracle, MeshListener {
  /** A restarted container reads a copy of the ConfigMap that can be this old. */
  private static final Duration CONFIG_MAP_DELAY = Duration.ofSeconds(65);

  /** The second observation shows that the operator has finished acting on the first. */
  private static final int OBSERVATIONS = 2;

  /** The operator adds margins to its forecast, so room is evident only for twice the records. */
  private static final int ROOM_FACTOR = 2;

  /** A disturbance of this length can exhaust a pod's wait for a response, in milliseconds. */
  private static final long LONG_SILENCE = 25_000;

  /** How long an agent may need to question the members, once they respond, in milliseconds. */
  private static final long TIME_TO_ASK = 15_000;

  /** A cluster that has been stable this long has its witnesses, in milliseconds. */
  private static final long TIME_TO_SETTLE = 120_000;

  private final ObjectStore store;
  private final Mesh mesh;

  /** How often the operator has seen a suitable cluster since the last reason for doubt. */
  private int observations;

  private long observedAt;
  private boolean mayHaveMissedWrites;
  private long startedAt;
  private long disturbedUntil;

  /** Since when the pods could have questioned each other about their present cluster. */
  private long witnessableAt;

  /** Until when a pod that waits may have given up for lack of responses. */
  private long silentUntil;

  /** The departure after which {@link #evidentStart} has started. */
  private Optional<Departure> lastDeparture = Optional.empty();

  private Optional<Departure> departure = Optional.empty();
  private Optional<Server> evidentStart = Optional.empty();

  /** A server that has left a stable cluster, and the members that stayed. */
  private record Departure(Server server, List<Member> others, long time) {}

  /** A server with the number of clusters that it had been in. */
  private record Member(Server server, int generation) {
    boolean hasSeenOnlyTheDeparture() {
      return server.isRunning() && server.clusterView().clusterGeneration() <= generation + 1;
    }
  }

  public SurplusStarts(ObjectStore store, Mesh mesh) {
    this.store = store;
    this.mesh = mesh;
  }

  /** Returns whether the server that has just started should have started without records. */
  public boolean couldHaveStartedEmpty(Server server) {
    return evidentStart.equals(Optional.of(server));
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (!(response instanceof IoResponse.NodesRead(var nodes))) {
      return;
    }
    List<Server> servers = mesh.running();
    if (!servers.stream().allMatch(server -> hasRoom(server, servers.size()))) {
      doubt();
    } else if (observations < OBSERVATIONS
        && nodes.values().stream().filter(node -> node.known().isPresent()).count()
            == servers.size()
        && isStable(servers, servers.size())
        && isCompleted()
        && isSuitable(servers, servers.size())) {
      observations++;
      observedAt = mesh.time().now();
    }
  }

  @Override
  public void onResponse(FaultInjectingApi.Verb verb, ObjectKey key, WriteResponse response) {
    if (key.kind().equals(Kinds.CONFIG_MAP) && !(response instanceof WriteResponse.Accepted)) {
      doubt();
    }
  }

  @Override
  public void changed(StoreChange change) {
    boolean byUser = change.by() == StoreWriter.USER;
    if (change.isOf(Kinds.CLUSTER) && byUser) {
      if (change.isRemoved()
          || !decisiveFields(change.before().spec())
              .equals(decisiveFields(change.after().spec()))) {
        doubt();
      }
    } else if (change.isOf(Kinds.CONFIG_MAP) && (byUser || change.isRemoved())) {
      doubt();
    } else if (change.isOf(Kinds.STATEFUL_SET)
        && (change.isRemoved() || replicas(change.after()) < replicas(change.before()))) {
      doubt();
    }
  }

  private static List<Object> decisiveFields(JsonObject spec) {
    return List.of(
        spec.integer("size"),
        spec.map("aerospikeConfig").list("namespaces"),
        spec.map("rackConfig"),
        spec.map("lifecycle"));
  }

  private static int replicas(StoredObject statefulSet) {
    return statefulSet.spec().integer("replicas").orElse(0);
  }

  @Override
  public void stopped(Server server) {
    List<Server> others = mesh.running();
    int size = others.size() + 1;
    if (departure.isPresent()
        || size < store.list(Kinds.STATEFUL_SET).stream().mapToInt(SurplusStarts::replicas).sum()
        || server.isCutOff()
        || !others.stream().allMatch(one -> isInClusterOf(server, one))
        || !((!server.hasMigrationsLeft() && isStable(others, size)) || isBeingFilled(server))) {
      doubt();
    } else if (hasPermissionArrived(server)
        && mesh.time().now() >= witnessableAt
        && !mayHaveOpenDoubt(server)
        && isSuitable(Stream.concat(others.stream(), Stream.of(server)).toList(), size)) {
      List<Member> members =
          others.stream()
              .map(one -> new Member(one, one.clusterView().clusterGeneration()))
              .toList();
      departure = Optional.of(new Departure(server, members, mesh.time().now()));
    }
  }

  /** Returns whether the server has started empty, and its arrival is the only change since. */
  private boolean isBeingFilled(Server server) {
    return couldHaveStartedEmpty(server)
        && mesh.time().now() >= server.started() + TIME_TO_ASK
        && server.clusterView().clusterGeneration() == 1
        && lastDeparture.orElseThrow().others().stream()
            .allMatch(
                one -> one.server().clusterView().clusterGeneration() == one.generation() + 2);
  }

  /** An agent can refute a timeout only in a stable cluster whose members respond. */
  private boolean mayHaveOpenDoubt(Server server) {
    long now = mesh.time().now();
    boolean wasRestless = now < disturbedUntil + TIME_TO_ASK || now < startedAt + TIME_TO_SETTLE;
    long since = now - (wasRestless ? TIME_TO_SETTLE : Doubt.QUIET_TIME.toMillis() + TIME_TO_ASK);
    return server.namespaces().stream().anyMatch(data -> data.hasDeleteTimeoutSince(since));
  }

  @Override
  public void disturbed(long until) {
    long now = mesh.time().now();
    if (until - now >= LONG_SILENCE || now < disturbedUntil) {
      silentUntil = Math.max(silentUntil, until + TIME_TO_ASK);
    }
    disturbedUntil = Math.max(disturbedUntil, until);
    List<Server> servers = mesh.running();
    if (now < startedAt + TIME_TO_SETTLE || !isStable(servers, servers.size())) {
      witnessableAt = disturbedUntil + TIME_TO_ASK;
    }
  }

  private static boolean isInClusterOf(Server server, Server other) {
    return other.clusterView().key().equals(server.clusterView().key());
  }

  /** The successor of a terminating pod reads the current ConfigMap. */
  private boolean hasPermissionArrived(Server server) {
    return observations == OBSERVATIONS
        && (mesh.time().now() - observedAt >= CONFIG_MAP_DELAY.toMillis()
            || store.list(Kinds.POD).stream()
                .filter(pod -> server.startParameters().names().contains(pod.key().name()))
                .anyMatch(StoredObject::terminating));
  }

  @Override
  public void started(Server server) {
    evidentStart = departure.filter(left -> isUndisturbed(left, server)).map(_ -> server);
    lastDeparture = departure;
    departure = Optional.empty();
    startedAt = mesh.time().now();
  }

  private boolean isUndisturbed(Departure left, Server successor) {
    List<Server> others = left.others().stream().map(Member::server).toList();
    return isOfSamePod(left.server(), successor)
        && left.others().stream().allMatch(Member::hasSeenOnlyTheDeparture)
        && others.stream()
            .allMatch(one -> one.startParameters().port() == successor.startParameters().port())
        && left.time() >= silentUntil
        && isSuitable(others, others.size() + 1);
  }

  private boolean isOfSamePod(Server one, Server other) {
    return store.list(Kinds.POD).stream()
        .map(pod -> pod.key().name())
        .filter(name -> one.startParameters().names().contains(name))
        .anyMatch(name -> other.startParameters().names().contains(name));
  }

  @Override
  public void isolated(Server server) {
    doubt();
  }

  @Override
  public void evicted(Server server) {
    doubt();
  }

  @Override
  public void full(Server server, StorageUsage usage) {
    mayHaveMissedWrites |= usage.outOfBlocks();
    doubt();
  }

  @Override
  public void reconfigured(Server server, String parameter) {
    if (server.migrateThreads() == 0) {
      doubt();
    }
  }

  private void doubt() {
    observations = 0;
    departure = Optional.empty();
  }

  private static boolean isStable(List<Server> servers, int size) {
    return !servers.isEmpty() && servers.stream().allMatch(one -> one.isStableMemberOf(size));
  }

  private boolean isCompleted() {
    return store.list(Kinds.CLUSTER).stream()
        .filter(cluster -> cluster.clusterStatus().observedGeneration() == cluster.generation())
        .anyMatch(
            cluster -> cluster.clusterStatus().phase().equals(Optional.of(ClusterPhase.COMPLETED)));
  }

  /** Returns whether these members of a cluster of this size could do without one member. */
  private boolean isSuitable(List<Server> servers, int size) {
    return !mayHaveMissedWrites
        && servers.stream().allMatch(one -> isSuitable(one, size) && hasRoom(one, size))
        && store.list(Kinds.CLUSTER).stream()
            .map(cluster -> LifecycleSettings.in(cluster.spec()))
            .anyMatch(one -> !one.keepsOnRestart() && one.cacheNamespaces().isEmpty())
        && store.list(Kinds.POD).stream()
            .filter(pod -> !pod.isPreflightPod())
            .allMatch(SurplusStarts::hasSurplusScript);
  }

  private static boolean isSuitable(Server server, int size) {
    return server.minClusterSize() >= 2
        && server.migrateThreads() > 0
        && !server.losesLargePackets()
        && server.namespaces().stream()
            .map(NodeNamespace::namespace)
            .allMatch(name -> hasSpareReplica(server, name, size));
  }

  private static boolean hasSpareReplica(Server server, String namespace, int size) {
    long factor = server.setting(namespace, "replication-factor");
    return factor >= 2
        && factor < size
        && server.clusterView().namespaceSize(namespace) == server.clusterView().size()
        && server
            .settings()
            .namespace(namespace)
            .flatMap(all -> all.get(CommitLevel.SETTING))
            .equals(Optional.of(CommitLevel.ALL));
  }

  private static boolean hasRoom(Server server, int size) {
    return server.namespaces().stream().allMatch(data -> hasRoom(server, data, size));
  }

  private static boolean hasRoom(Server server, NodeNamespace data, int size) {
    long records = (long) ROOM_FACTOR * data.objects().all() * size / Math.max(1, size - 1);
    StorageUsage usage = StorageUsage.of(server, data, records);
    long dataLimit = server.setting(data.namespace(), "storage-engine.evict-used-pct");
    long indexLimit = server.setting(data.namespace(), "evict-indexes-memory-pct");
    return !usage.stops()
        && !usage.outOfBlocks()
        && (dataLimit == 0 || usage.usedShare() + NamespaceReport.MARGIN_PERCENT < dataLimit)
        && (indexLimit == 0 || usage.indexesPercent() < indexLimit);
  }

  /** The pods of the Go operator and of version 0.1.0 do not record the other servers. */
  private static boolean hasSurplusScript(StoredObject pod) {
    return AgentRuntime.isIn(pod.spec())
        || pod.spec().list("containers").maps().stream()
            .flatMap(container -> container.list("env").maps().stream())
            .anyMatch(
                variable ->
                    variable.text("name").equals(Optional.of(OlderScripts.SURPLUS_VARIABLE)));
  }
}
