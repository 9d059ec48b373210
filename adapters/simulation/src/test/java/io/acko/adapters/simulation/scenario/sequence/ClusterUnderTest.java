package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.domain.status.ClusterStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The true state of the simulated cluster. Pods are identified by their ordinals. */
final class ClusterUnderTest implements MeshListener {
  /** A cluster of four pods can grow by one, and a cluster of three pods by two. */
  static final int MAX_PODS = 5;

  static final String STATEFUL_SET = "demo-0";

  private final SimulationEnvironment env;

  /** The latest server of each pod. It may have stopped. */
  private final Map<Integer, Server> servers = new TreeMap<>();

  /** The pods that cannot be scheduled, in the order in which they were stopped. */
  private final List<Integer> stopped = new ArrayList<>();

  ClusterUnderTest(SimulationEnvironment env) {
    this.env = env;
    mesh().listen(this);
  }

  static String name(int pod) {
    return STATEFUL_SET + "-" + pod;
  }

  static int podOf(Server server) {
    return IntStream.range(0, MAX_PODS)
        .filter(pod -> server.startParameters().names().contains(name(pod)))
        .findFirst()
        .orElseThrow();
  }

  static List<Integer> podsOf(List<Server> servers) {
    return servers.stream().map(ClusterUnderTest::podOf).sorted().toList();
  }

  @Override
  public void started(Server server) {
    servers.put(podOf(server), server);
  }

  Mesh mesh() {
    return env.aerospike().mesh();
  }

  ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }

  Optional<StoredObject> object(String kind, String name) {
    return env.kubernetes()
        .store()
        .get(new ObjectKey(kind, SimulationEnvironment.CLUSTER.namespace(), name));
  }

  Optional<StoredObject> pod(int pod) {
    return object(Kinds.POD, name(pod));
  }

  Optional<StoredObject> pvc(int pod) {
    return object(Kinds.PVC, "data-vol-" + name(pod));
  }

  Optional<StoredObject> statefulSet() {
    return object(Kinds.STATEFUL_SET, STATEFUL_SET);
  }

  /** Returns the pods that exist or have a PVC. */
  List<Integer> pods() {
    return IntStream.range(0, MAX_PODS)
        .filter(pod -> pod(pod).isPresent() || pvc(pod).isPresent())
        .boxed()
        .toList();
  }

  Optional<Server> runningServer(int pod) {
    return Optional.ofNullable(servers.get(pod)).filter(Server::isRunning);
  }

  /** Returns the records of a pod; empty if it never ran, or its volume was erased since. */
  Optional<NodeNamespace> data(int pod) {
    return Optional.ofNullable(servers.get(pod))
        .flatMap(server -> server.nodeNamespace(StoredAccounts.NAMESPACE))
        .filter(mesh().data()::contains);
  }

  List<NodeNamespace> data(Collection<Integer> pods) {
    return pods.stream().flatMap(pod -> data(pod).stream()).toList();
  }

  List<Integer> stopped() {
    return List.copyOf(stopped);
  }

  void setStopped(int pod, boolean stops) {
    stopped.remove(Integer.valueOf(pod));
    if (stops) {
      stopped.add(pod);
    }
    env.kubernetes().setSchedulable(name(pod), !stops);
  }

  boolean isCutOff(int pod) {
    return runningServer(pod).filter(Server::isCutOff).isPresent();
  }

  /** Returns whether the pod exists or is desired, and no fault keeps it from its peers. */
  boolean canJoin(int pod) {
    int size = env.user().cluster().orElseThrow().spec().integer("size").orElseThrow();
    return (pod < size || pod(pod).isPresent()) && !stopped.contains(pod) && !isCutOff(pod);
  }

  /** Returns the members of each Aerospike cluster that serves clients. */
  List<List<Server>> servingClusters() {
    Map<String, List<Server>> byKey = new TreeMap<>();
    for (Server server : mesh().running()) {
      if (server.clusterView().isMember() && server.clusterView().migrateAllowed()) {
        byKey.computeIfAbsent(server.clusterView().key(), _ -> new ArrayList<>()).add(server);
      }
    }
    // For a few seconds, the servers still count a member that has stopped or is cut off.
    return byKey.values().stream()
        .filter(members -> members.size() == members.getFirst().clusterView().size())
        .filter(members -> members.size() == 1 || members.stream().noneMatch(Server::isCutOff))
        .toList();
  }

  boolean serves() {
    return !servingClusters().isEmpty();
  }

  /** Returns whether all pods that can join are members of one cluster. */
  boolean haveAllJoined() {
    List<Integer> expected =
        pods().stream().filter(pod -> pod(pod).isPresent() && canJoin(pod)).toList();
    return servingClusters().stream().map(ClusterUnderTest::podsOf).anyMatch(expected::equals);
  }

  long remainingMigrations() {
    return servingClusters().stream()
        .flatMap(List::stream)
        .flatMap(server -> server.namespaces().stream())
        .mapToLong(data -> data.counters().remaining())
        .sum();
  }

  boolean operatorRuns() {
    return env.operator().isAlive();
  }
}
