package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.KubernetesNodeHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A simulated Kubernetes cluster: API server, watches, controllers, scheduler and kubelet. */
public final class SimulatedKubernetes {
  /**
   * The zones of the Kubernetes nodes. The simulated scheduler ignores a node affinity for any
   * other zone, except for {@link NodeCapacity#EMPTY_ZONE}.
   */
  public static final List<String> ZONES = List.of("east", "north", "west");

  /** A StorageClass that does not exist, so that its PVCs stay Pending. */
  public static final String ABSENT_STORAGE_CLASS = "absent";

  /** The prefix of each PersistentVolume that no Kubernetes node can access. */
  public static final String LOST_VOLUME = "lost-";

  private static final List<String> HOSTS =
      List.of("host-a", "host-b", "host-c", "host-d", "host-e", "host-f", "host-g", "host-h");

  private final ObjectStore store;
  private final WatchHub watches;
  private final FaultInjectingApi api;
  private final Kubelet kubelet;
  private final Scheduler scheduler;
  private final PvcController claims;

  public SimulatedKubernetes(SimulationEngine engine) {
    this(engine, /* controlled= */ true);
  }

  private SimulatedKubernetes(SimulationEngine engine, boolean controlled) {
    store = new ObjectStore(engine);
    watches = new WatchHub(engine, store);
    api = new FaultInjectingApi(store);
    scheduler = new Scheduler(engine, store, HOSTS);
    kubelet = new Kubelet(engine, store, scheduler);
    claims = new PvcController(engine, store);
    if (controlled) {
      control(engine);
    }
  }

  /** Creates only an API server. */
  public static SimulatedKubernetes withoutControllers(SimulationEngine engine) {
    return new SimulatedKubernetes(engine, /* controlled= */ false);
  }

  /** Creates an API server with controllers, but without scheduler and kubelet. */
  public static SimulatedKubernetes withoutNodes(SimulationEngine engine) {
    SimulatedKubernetes kubernetes = new SimulatedKubernetes(engine, /* controlled= */ false);
    kubernetes.store.listen(new GarbageCollector(engine, kubernetes.store));
    kubernetes.store.listen(new StatefulSetController(engine, kubernetes.store));
    kubernetes.store.listen(kubernetes.claims);
    return kubernetes;
  }

  private void control(SimulationEngine engine) {
    store.listen(new GarbageCollector(engine, store));
    store.listen(new StatefulSetController(engine, store));
    store.listen(claims);
    store.listen(scheduler);
    store.listen(kubelet);
  }

  public ObjectStore store() {
    return store;
  }

  public WatchHub watches() {
    return watches;
  }

  /** Returns the API that the operator uses, with fault injection. */
  public FaultInjectingApi api() {
    return api;
  }

  /** Sets which pods crash or fail their probes. */
  public void setPodBehavior(PodBehavior behavior) {
    kubelet.setPodBehavior(behavior);
  }

  /** Sets a check that can make a server exit at startup, as with an invalid configuration. */
  public void setStartupCheck(Function<StoredObject, Optional<ContainerExit>> server) {
    kubelet.setStartupCheck(server);
  }

  /** Sets what runs in the init containers. */
  public void setInitProcesses(InitProcesses processes) {
    kubelet.setInitProcesses(processes);
  }

  /** Ends this run of the pod's server container, because its agent has failed. */
  public void failStart(StoredObject pod, ContainerExit end) {
    kubelet.failStart(pod, end);
  }

  /** Delays the init containers of a new pod for as long as the check is false. */
  public void delayInitContainersUnless(Predicate<StoredObject> check) {
    kubelet.delayInitContainersUnless(check);
  }

  /** Sets what the readiness probe requires of a newly started server. */
  public void setJoinCheck(Predicate<StoredObject> server) {
    kubelet.setJoinCheck(server);
  }

  /** Keeps a terminating pod within its grace period for as long as the check is true. */
  public void delayEndWhile(Predicate<StoredObject> check) {
    kubelet.delayEndWhile(check);
  }

  /** Gives new pods only an IPv6 address, with which the server cannot start. */
  public void useIpv6Only() {
    kubelet.useIpv6Only();
  }

  /** Kills a pod's server container. The kubelet restarts it. */
  public void crash(ObjectKey pod) {
    kubelet.crash(pod);
  }

  /**
   * Kills a pod's server, and restarts it after this delay. A real kubelet restarts a container at
   * once if it has run for ten minutes, and otherwise backs off.
   */
  public void crash(ObjectKey pod, Duration delay) {
    kubelet.crash(pod, () -> delay);
  }

  /** Fails the Kubernetes node of a pod. The control plane detects this after a delay. */
  public void failNodeOf(ObjectKey pod) {
    kubelet.failNodeOf(pod, Optional.empty(), /* reboots= */ false);
  }

  /** Fails the Kubernetes node of a pod, which reboots after the outage. */
  public void failNodeOf(ObjectKey pod, Duration outage) {
    kubelet.failNodeOf(pod, Optional.of(outage), /* reboots= */ true);
  }

  /** Disconnects the kubelet of a pod from the API server. The pod's server keeps running. */
  public void cutOffKubeletOf(ObjectKey pod, Duration outage) {
    kubelet.failNodeOf(pod, Optional.of(outage), /* reboots= */ false);
  }

  /** Returns since when the control plane has considered a Kubernetes node unreachable. */
  public Optional<Instant> unreachableSince(String node) {
    return scheduler.unreachableSince(node);
  }

  /** Returns the health that the Node object of a Kubernetes node would report. */
  public KubernetesNodeHealth health(String node) {
    Optional<Instant> since = unreachableSince(node);
    var state =
        since.isPresent()
            ? KubernetesNodeHealth.State.UNREACHABLE
            : KubernetesNodeHealth.State.READY;
    return new KubernetesNodeHealth(node, state, since, /* outOfService= */ false);
  }

  /**
   * Returns the zone of a Kubernetes node. The default nodes are assigned to three zones
   * round-robin.
   */
  public static String zoneOf(String node) {
    return ZONES.get(Math.floorMod(node.hashCode() - HOSTS.getFirst().hashCode(), ZONES.size()));
  }

  /** Replaces the eight default Kubernetes nodes. */
  public void setNodes(List<String> names) {
    scheduler.nodes(names);
  }

  /** Replaces the default Kubernetes nodes with up to 26, named {@code host-a} and so on. */
  public void setNodeCount(int count) {
    setNodes(IntStream.range(0, count).mapToObj(i -> "host-" + (char) ('a' + i)).toList());
  }

  /** Makes Kubernetes consist of one node that is also its control plane, as on a laptop. */
  public void useSingleMachine() {
    setNodeCount(1);
    scheduler.runControlPlaneOn(HOSTS.getFirst());
  }

  /** Returns all Kubernetes nodes. */
  public List<String> nodes() {
    return scheduler.nodes();
  }

  /** Returns the schedulable Kubernetes nodes. */
  public SortedSet<String> schedulableNodes() {
    return scheduler.schedulableNodes();
  }

  /** Returns the labels, taints and allocatable resources of a node, as in its Node object. */
  public JsonObject nodeObject(String node) {
    return scheduler.nodeObject(node);
  }

  /** Returns the Kubernetes nodes that a required node affinity matches. */
  public Set<String> nodesMatching(JsonObject selector) {
    return scheduler.matching(selector);
  }

  /** Cordons or uncordons a Kubernetes node. */
  public void cordon(String host, boolean cordoned) {
    scheduler.cordon(host, cordoned);
  }

  /**
   * Sets whether new pods with this name find a Kubernetes node. A real pod finds none if its
   * volume is on a cordoned node.
   */
  public void setSchedulable(String pod, boolean schedulable) {
    scheduler.setSchedulable(pod, schedulable);
  }

  public void setReadinessGate(ObjectKey pod, boolean open) {
    kubelet.setReadinessGate(pod, open);
  }

  /** Sets a Kubernetes node's capacity for new pods. */
  public void setCapacity(String host, NodeCapacity room) {
    scheduler.setCapacity(host, room);
  }

  /**
   * Binds the PVCs of a pod to local volumes whose machine was deleted. No later pod that uses one
   * of these PVCs can be scheduled.
   */
  public void loseVolumesOf(StoredObject pod) {
    for (String name : pod.pvcNames()) {
      JsonValue volume = JsonValue.of(LOST_VOLUME + name);
      store.edit(
          StoreWriter.CLAIM_CONTROLLER,
          pod.key().sibling(Kinds.PVC, name),
          WriteCondition.ANY,
          pvc -> pvc.with("spec", pvc.map("spec").with("volumeName", volume)));
    }
  }

  /** Returns whether {@link #loseVolumesOf} has affected a PVC of this pod. */
  public static boolean hasLostVolume(ObjectStore store, StoredObject pod) {
    return pod.pvcNames().stream()
        .flatMap(name -> store.get(pod.key().sibling(Kinds.PVC, name)).stream())
        .anyMatch(pvc -> pvc.spec().text("volumeName").orElse("").startsWith(LOST_VOLUME));
  }

  /** Adds a delay to future volume provisioning and resizing. */
  public void delayVolumesBy(Duration time) {
    claims.delayBy(time);
  }

  /**
   * Binds future PVCs to volumes of at least this size, such as {@code 100Gi}. A local volume is
   * usually larger than its claim. To forbid expansion as well, impose {@link
   * Restriction.Type#STORAGE_CLASS_FIXED}.
   */
  public void setSmallestVolume(String size) {
    claims.setSmallestVolume(size);
  }

  /**
   * Sets whether the provider assigns addresses to LoadBalancer Services, which it does by default.
   * A Service keeps an address that it already has.
   */
  public void setAssignsBalancerAddresses(boolean assigns) {
    store.setAssignsBalancerAddresses(assigns);
    // A write that changes nothing else gives each waiting Service its address.
    for (StoredObject service : List.copyOf(store.list(Kinds.SERVICE))) {
      store.edit(StoreWriter.USER, service.key(), WriteCondition.ANY, whole -> whole);
    }
  }

  /** Returns whether this Service has a load balancer address, or would get one. */
  public boolean getsBalancerAddress(ObjectKey service) {
    return store.getsBalancerAddress(service);
  }

  /**
   * Sets whether the Kubernetes nodes have an ExternalIP and the annotations with access addresses,
   * which they do by default.
   */
  public void setNodesHaveExternalAddresses(boolean exist) {
    scheduler.setExternalAddresses(exist);
  }

  /** Returns the value of {@link #setNodesHaveExternalAddresses}. */
  public boolean nodesHaveExternalAddresses() {
    return scheduler.hasExternalAddresses();
  }

  /**
   * Returns why Kubernetes would not create, schedule and start the pod again, if it were deleted
   * now.
   */
  public Optional<String> obstacleToSuccessor(ObjectKey pod) {
    Optional<StoredObject> set =
        store.get(pod.sibling(Kinds.STATEFUL_SET, pod.name().replaceFirst("-\\d+$", "")));
    if (set.isEmpty()) {
      return Optional.empty();
    }
    JsonObject successor = PodFactory.pod(set.get(), pod, "next", set.get().spec().map("template"));
    return store
        .reviewSuccessor(StoreWriter.STATEFUL_SET_CONTROLLER, pod, successor)
        .map(WriteResponse.Rejected::message)
        .or(
            () ->
                scheduler.hasNodeFor(successor, pod)
                    ? Optional.empty()
                    : Optional.of("no Kubernetes node is free for its successor"))
        .or(
            () ->
                obstacleToStart(
                    StoredObject.created(
                        pod, set.get().uid(), set.get().createdAt(), 0, successor)));
  }

  private static Optional<String> obstacleToStart(StoredObject successor) {
    if (Kubelet.lacksServerImage(successor)) {
      return Optional.of("an image of its successor cannot be pulled");
    }
    return successor.mountsAbsentObject()
        ? Optional.of("its successor mounts a Secret or ConfigMap that does not exist")
        : Optional.empty();
  }
}
