package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.spec.AccessAddressType;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodSeparation;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Binds pods to the least loaded eligible Kubernetes node once their PVCs are bound. */
final class Scheduler implements StoreChange.Listener {
  private static final Duration LONGEST_WAIT = Duration.ofMillis(200);

  private final ObjectStore store;
  private List<String> nodes;
  private final TreeSet<String> closed = new TreeSet<>();
  private final TreeSet<String> unschedulablePods = new TreeSet<>();
  private final TreeMap<String, Instant> unreachable = new TreeMap<>();
  private final TreeMap<String, NodeCapacity> rooms = new TreeMap<>();
  private final ControllerQueue<ObjectKey> queue;
  private boolean hasExternalAddresses = true;
  private Optional<String> controlPlane = Optional.empty();

  Scheduler(SimulationEngine engine, ObjectStore store, List<String> hosts) {
    this.store = store;
    this.nodes = hosts;
    this.queue = new ControllerQueue<>(engine, "scheduler", LONGEST_WAIT, this::schedule);
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.POD) && change.kind() == StoreChange.Kind.ADDED) {
      queue.add(change.key());
    } else if (change.isOf(Kinds.PVC) || isRoomAgain(change)) {
      requeueUnscheduled();
    }
  }

  List<String> nodes() {
    return nodes;
  }

  void nodes(List<String> all) {
    nodes = List.copyOf(all);
  }

  void runControlPlaneOn(String host) {
    controlPlane = Optional.of(host);
  }

  /** Cordons or uncordons a node. */
  void cordon(String host, boolean cordoned) {
    if (cordoned) {
      closed.add(host);
    } else {
      closed.remove(host);
      requeueUnscheduled();
    }
  }

  void setSchedulable(String pod, boolean schedulable) {
    if (schedulable) {
      unschedulablePods.remove(pod);
      requeueUnscheduled();
    } else {
      unschedulablePods.add(pod);
    }
  }

  /** Keeps new pods off a node, as the taint {@code node.kubernetes.io/unreachable} does. */
  void markUnreachable(String host, Instant now) {
    unreachable.putIfAbsent(host, now);
  }

  void markReachable(String host) {
    unreachable.remove(host);
    requeueUnscheduled();
  }

  Optional<Instant> unreachableSince(String host) {
    return Optional.ofNullable(unreachable.get(host));
  }

  /** Sets a node's capacity. Running pods are not affected. */
  void setCapacity(String host, NodeCapacity room) {
    rooms.put(host, room);
    requeueUnscheduled();
  }

  /** Returns whether the node has no CPU or memory left. */
  boolean isFull(String host) {
    return load(host) >= rooms.getOrDefault(host, NodeCapacity.DEFAULT).pods();
  }

  SortedSet<String> schedulableNodes() {
    TreeSet<String> open = new TreeSet<>(nodes);
    open.removeAll(closed);
    open.removeAll(unreachable.keySet());
    return open;
  }

  void setExternalAddresses(boolean exist) {
    hasExternalAddresses = exist;
  }

  boolean hasExternalAddresses() {
    return hasExternalAddresses;
  }

  /** Returns what the Node object of a node says about scheduling and external addresses. */
  JsonObject nodeObject(String host) {
    NodeCapacity room = rooms.getOrDefault(host, NodeCapacity.DEFAULT);
    JsonObject labels =
        JsonObject.ofTexts(
            Map.of(Rack.HOSTNAME_LABEL, host, Rack.ZONE_LABEL, SimulatedKubernetes.zoneOf(host)));
    if (controlPlane.equals(Optional.of(host))) {
      labels = labels.with("node-role.kubernetes.io/control-plane", JsonValue.of(""));
    }
    List<JsonObject> taints =
        room.taint().stream()
            .map(key -> JsonObject.ofTexts(Map.of("key", key, "effect", "NoSchedule")))
            .toList();
    JsonObject allocatable =
        JsonObject.ofTexts(
            Map.of(
                "pods", String.valueOf(room.pods()), "memory", NodeCapacity.MEMORY, "cpu", "1000"));
    JsonObject metadata = JsonObject.of("name", host).with("labels", labels);
    JsonObject status = JsonObject.of("allocatable", allocatable);
    if (hasExternalAddresses) {
      JsonObject address =
          JsonObject.ofTexts(Map.of("type", "ExternalIP", "address", host + ".example"));
      metadata = metadata.with("annotations", addressAnnotations(host));
      status = status.with("addresses", JsonArray.of(address));
    }
    return JsonObject.build()
        .put("metadata", metadata)
        .put("spec", JsonObject.of("taints", JsonArray.of(taints)))
        .put("status", status)
        .build();
  }

  private static JsonObject addressAnnotations(String host) {
    Map<String, String> annotations = new TreeMap<>();
    for (AccessAddressType type : AccessAddressType.values()) {
      annotations.put(type.nodeAnnotation(), host + "." + type.addressSetting() + ".example");
    }
    return JsonObject.ofTexts(annotations);
  }

  /** Returns the nodes that a required node affinity matches. */
  Set<String> matching(JsonObject selector) {
    JsonObject affinity = JsonObject.of("requiredDuringSchedulingIgnoredDuringExecution", selector);
    JsonObject spec = JsonObject.of("affinity", JsonObject.of("nodeAffinity", affinity));
    return nodes.stream()
        .filter(host -> NodeCapacity.fitsSomeNode(spec) && mayRunOn(spec, host))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void requeueUnscheduled() {
    store.list(Kinds.POD).stream()
        .filter(pod -> pod.pod().node().isEmpty())
        .forEach(pod -> queue.add(pod.key()));
  }

  private static boolean isRoomAgain(StoreChange change) {
    return change.isOf(Kinds.POD) && change.kind() == StoreChange.Kind.DELETED;
  }

  private void schedule(ObjectKey key) {
    store
        .get(key)
        .filter(pod -> pod.pod().node().isEmpty() && !pod.terminating() && claimsBound(pod))
        .ifPresent(
            pod ->
                choose(pod)
                    .ifPresentOrElse(host -> bind(pod, host), () -> reportUnschedulable(pod)));
  }

  private void reportUnschedulable(StoredObject pod) {
    if (pod.pod().waitingReason().isEmpty()) {
      boolean isKeptApart =
          !isKeptOffAllNodes(pod) && withRoom(pod.spec(), _ -> false).findAny().isPresent();
      WriteCondition same = new WriteCondition(Optional.of(pod.uid()), Optional.empty());
      store.updateStatus(
          StoreWriter.SCHEDULER,
          pod.key(),
          same,
          isKeptApart ? PodState.KEPT_APART : PodState.UNSCHEDULABLE);
    }
  }

  private void bind(StoredObject pod, String host) {
    WriteCondition same = new WriteCondition(Optional.of(pod.uid()), Optional.empty());
    store.updateStatus(
        StoreWriter.SCHEDULER,
        pod.key(),
        same,
        (pod.pod().isUnschedulable() ? PodState.PENDING : pod.pod()).boundTo(host));
  }

  private Optional<String> choose(StoredObject pod) {
    if (isKeptOffAllNodes(pod)) {
      return Optional.empty();
    }
    return eligible(pod.key(), pod.written(), _ -> false).min(Comparator.comparingLong(this::load));
  }

  private boolean isKeptOffAllNodes(StoredObject pod) {
    return SimulatedKubernetes.hasLostVolume(store, pod)
        || unschedulablePods.contains(pod.key().name());
  }

  /**
   * Returns whether this successor is certain to be scheduled once the given pod, and any deleted
   * preflight pod, has left. A Kubernetes node does not count if a Pending pod waits for it,
   * because the scheduler can bind that pod before the successor exists.
   */
  boolean hasNodeFor(JsonObject successor, ObjectKey replaced) {
    Predicate<StoredObject> leaves =
        other -> other.key().equals(replaced) || (other.isPreflightPod() && other.terminating());
    List<String> awaited =
        store.list(Kinds.POD).stream()
            .filter(this::waitsForRoom)
            .flatMap(pending -> eligible(pending.key(), pending.written(), leaves))
            .toList();
    return eligible(replaced, successor, leaves).anyMatch(host -> !awaited.contains(host));
  }

  private boolean waitsForRoom(StoredObject pod) {
    return pod.pod().node().isEmpty()
        && !pod.terminating()
        && !pod.isPreflightPod()
        && claimsBound(pod)
        && !isKeptOffAllNodes(pod)
        && choose(pod).isEmpty();
  }

  /** Returns the nodes that can take a pod, given as its metadata and spec. */
  private Stream<String> eligible(ObjectKey key, JsonObject pod, Predicate<StoredObject> leaves) {
    return withRoom(pod.map("spec"), leaves)
        .filter(
            host ->
                podsOn(host)
                    .filter(other -> !leaves.test(other))
                    .filter(other -> other.key().namespace().equals(key.namespace()))
                    .map(StoredObject::written)
                    .noneMatch(other -> repels(pod, other) || repels(other, pod)));
  }

  /** Returns the nodes that meet all needs of a pod, apart from the pod anti-affinity. */
  private Stream<String> withRoom(JsonObject spec, Predicate<StoredObject> leaves) {
    return nodes.stream()
        .filter(
            host ->
                !closed.contains(host) && !unreachable.containsKey(host) && mayRunOn(spec, host))
        .filter(
            host ->
                rooms
                    .getOrDefault(host, NodeCapacity.DEFAULT)
                    .fits(spec, podsOn(host).filter(leaves.negate()).count()));
  }

  /** Evaluates node affinity, limited to zones and to {@code NotIn} on node names. */
  private static boolean mayRunOn(JsonObject spec, String host) {
    List<JsonObject> terms =
        spec.map("affinity")
            .map("nodeAffinity")
            .map("requiredDuringSchedulingIgnoredDuringExecution")
            .list("nodeSelectorTerms")
            .maps();
    return terms.isEmpty()
        || terms.stream()
            .anyMatch(
                term ->
                    isInZone(term, host)
                        && term.list("matchFields").maps().stream()
                            .filter(one -> one.text("operator").equals(Optional.of("NotIn")))
                            .noneMatch(one -> one.list("values").texts().contains(host)));
  }

  private static boolean isInZone(JsonObject term, String host) {
    return term.list("matchExpressions").maps().stream()
        .flatMap(one -> one.list("values").texts().stream())
        .filter(SimulatedKubernetes.ZONES::contains)
        .allMatch(SimulatedKubernetes.zoneOf(host)::equals);
  }

  private long load(String host) {
    return podsOn(host).count();
  }

  private Stream<StoredObject> podsOn(String host) {
    return store.list(Kinds.POD).stream().filter(pod -> pod.pod().node().equals(host));
  }

  private boolean claimsBound(StoredObject pod) {
    return pod.pvcNames().stream()
        .allMatch(
            name ->
                store
                    .get(pod.key().sibling(Kinds.PVC, name))
                    .filter(claim -> !claim.terminating() && PvcController.isBound(claim))
                    .isPresent());
  }

  /**
   * Returns whether the required anti-affinity of a pod forbids another pod on its node. As in
   * Kubernetes, that holds whichever of the two is scheduled first.
   */
  private static boolean repels(JsonObject pod, JsonObject other) {
    return pod.objects("spec", "affinity", "podAntiAffinity", PodSeparation.REQUIRED)
        .filter(term -> term.has("topologyKey", Rack.HOSTNAME_LABEL) && term.has("labelSelector"))
        .anyMatch(
            term ->
                PodSelector.selects(
                    term.map("labelSelector"), other.map("metadata").map("labels").texts()));
  }
}
