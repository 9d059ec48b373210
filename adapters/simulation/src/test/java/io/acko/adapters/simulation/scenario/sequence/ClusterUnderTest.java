package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.conf.StartupError;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The true state of the simulated cluster. A pod is identified by ten times the ID of its rack,
 * plus its ordinal. For example, {@code demo-0-2} is pod 2, and {@code demo-1-0} is pod 10.
 */
final class ClusterUnderTest implements MeshListener {
  /** A cluster of four pods can grow by one, and a cluster of three pods by two. */
  static final int MAX_PODS = 5;

  static final String STATEFUL_SET = "demo-0";

  private static final int PODS_PER_RACK = 10;
  private static final Pattern POD_NAME = Pattern.compile("(?:data-vol-)?demo-(\\d)-(\\d)");

  private final SimulationEnvironment env;

  /** The latest server of each pod. It may have stopped. */
  private final Map<Integer, Server> servers = new TreeMap<>();

  /** The pods that cannot be scheduled, in the order in which they were stopped. */
  private final List<Integer> stopped = new ArrayList<>();

  /** The pods that a fault of their machine or of their container keeps from running. */
  private final Set<Integer> down = new TreeSet<>();

  /** The pods whose latest server uses other data files than the server before it. */
  private final Set<Integer> moved = new TreeSet<>();

  ClusterUnderTest(SimulationEnvironment env) {
    this.env = env;
    mesh().listen(this);
  }

  static String name(int pod) {
    return "demo-" + pod / PODS_PER_RACK + "-" + pod % PODS_PER_RACK;
  }

  static int podOf(Server server) {
    return podsIn(server.startParameters().names().stream()).findFirst().orElseThrow();
  }

  /** Returns the pods to which these names of pods and PVCs belong. */
  private static Stream<Integer> podsIn(Stream<String> names) {
    return names
        .map(POD_NAME::matcher)
        .filter(Matcher::matches)
        .map(name -> Integer.valueOf(name.group(1) + name.group(2)));
  }

  static List<Integer> podsOf(List<Server> servers) {
    return servers.stream().map(ClusterUnderTest::podOf).sorted().toList();
  }

  @Override
  public void started(Server server) {
    int pod = podOf(server);
    Server previous = servers.put(pod, server);
    moved.remove(pod);
    if (previous != null
        && hasAccounts(previous)
        && hasAccounts(server)
        && !dataFiles(previous).equals(dataFiles(server))) {
      moved.add(pod);
    }
  }

  /** Returns whether the latest server of a pod has started without the files of the previous. */
  boolean hasMovedToOtherFiles(int pod) {
    return moved.contains(pod);
  }

  /** Returns the records in the files that an edit has made their pods stop using. */
  List<NodeNamespace> dataInUnusedFiles() {
    return mesh().data().stream().filter(data -> !usesItsFiles((Server) data.node())).toList();
  }

  private boolean usesItsFiles(Server earlier) {
    return dataFiles(earlier).equals(dataFiles(servers.getOrDefault(podOf(earlier), earlier)));
  }

  /** Returns the files in which a server stores the accounts. */
  private static List<String> dataFiles(Server server) {
    return server.startParameters().conf().namespaces().stream()
        .filter(namespace -> namespace.name().equals(StoredAccounts.NAMESPACE))
        .flatMap(namespace -> namespace.block("storage-engine").values("file").stream())
        .toList();
  }

  /** Returns whether a server has the Aerospike namespace of the {@link StoredAccounts}. */
  static boolean hasAccounts(Server server) {
    return server.nodeNamespace(StoredAccounts.NAMESPACE).isPresent();
  }

  static boolean keepsAccountsInMemory(Server server) {
    return hasAccounts(server) && dataFiles(server).isEmpty();
  }

  /** Returns the replication factor with which a server stores the accounts. */
  static long factorOf(Server server) {
    return server.setting(StoredAccounts.NAMESPACE, "replication-factor");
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
    Stream<String> names =
        Stream.of(Kinds.POD, Kinds.PVC)
            .flatMap(kind -> env.kubernetes().store().list(kind).stream())
            .map(object -> object.key().name());
    return podsIn(names).distinct().sorted().toList();
  }

  Optional<Server> runningServer(int pod) {
    return Optional.ofNullable(servers.get(pod)).filter(Server::isRunning);
  }

  /** Returns whether a pod has the data of any Aerospike namespace that its latest server had. */
  boolean hasData(int pod) {
    return Optional.ofNullable(servers.get(pod)).stream()
        .flatMap(server -> server.namespaces().stream())
        .anyMatch(mesh().data()::contains);
  }

  /** Returns the accounts of a pod; empty if it never had any, or its volume was erased since. */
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

  void setDown(int pod, boolean isDown) {
    if (isDown) {
      down.add(pod);
    } else {
      down.remove(pod);
    }
  }

  /** Returns whether the pod exists or is desired, and nothing keeps it from its peers. */
  boolean canJoin(int pod) {
    return (pod(pod).isPresent() || isDesired(pod)) && !hasFault(pod) && !isKeptOutByTheSpec(pod);
  }

  /** Returns whether the spec no longer lists a pod that could still run with its records. */
  boolean canBeBroughtBack(int pod) {
    return !isDesired(pod)
        && !hasFault(pod)
        && !lacksMachine(pod)
        && pvc(pod).filter(pvc -> !pvc.terminating()).isPresent()
        && data(pod).isPresent();
  }

  private boolean hasFault(int pod) {
    return stopped.contains(pod) || down.contains(pod) || isCutOff(pod);
  }

  boolean isInSpec(String namespace) {
    return spec()
        .objects("aerospikeConfig", "namespaces")
        .anyMatch(listed -> listed.text("name").equals(Optional.of(namespace)));
  }

  boolean isDesired(int pod) {
    ClusterSpec spec = ClusterSpec.read(spec());
    return IntStream.range(0, spec.racks().size())
        .filter(rack -> spec.racks().get(rack).id() == pod / PODS_PER_RACK)
        .anyMatch(rack -> pod % PODS_PER_RACK < spec.rackSizes().get(rack));
  }

  /** An edit can hibernate a pod, leave it no machine, or make its server refuse to start. */
  private boolean isKeptOutByTheSpec(int pod) {
    if (runningServer(pod).isPresent()) {
      return false;
    }
    Optional<PodState> state = pod(pod).map(StoredObject::pod);
    boolean isRejected =
        state
            .flatMap(PodState::lastTermination)
            .filter(exit -> exit.exitCode() == StartupError.IN_A_CONTAINER)
            .isPresent();
    return isHibernationRequested() || lacksMachine(pod) || isRejected;
  }

  private boolean lacksMachine(int pod) {
    return pod(pod)
        .filter(object -> object.pod().isUnschedulable())
        .flatMap(object -> env.kubernetes().obstacleToSuccessor(object.key()))
        .isPresent();
  }

  boolean isHibernationRequested() {
    return spec().map("lifecycle").isTrue("hibernated");
  }

  private JsonObject spec() {
    return env.user().cluster().orElseThrow().spec();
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

  /** Returns whether a pod delays the start of its server while the others copy its records. */
  boolean hasWaitingPod() {
    return remainingMigrations() > 0 && pods().stream().anyMatch(this::delaysItsServer);
  }

  /** Returns whether the start script of a pod with records runs, but its server does not. */
  boolean delaysItsServer(int pod) {
    return runningServer(pod).isEmpty()
        && !down.contains(pod)
        && pod(pod).filter(one -> one.pod().running() && !one.terminating()).isPresent()
        && hasData(pod);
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
