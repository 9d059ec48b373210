package io.acko.domain.observation;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Everything that one reconcile has observed of a cluster. */
@Provisional(only = {"resource", "node", "withNodes"})
public record ObservedCluster(
    ClusterResource resource, KubernetesState kubernetes, AerospikeState aerospike) {

  /** Returns an observation of the watched objects, before any Aerospike node is queried. */
  public static ObservedCluster of(
      ClusterResource resource,
      SortedMap<ObjectRef, ObservedObject> objects,
      List<ObservedPod> pods,
      Map<ObjectKind, ResourceVersion> seenUpTo) {
    return new ObservedCluster(
        resource,
        new KubernetesState(
            objects,
            pods,
            seenUpTo,
            /* unserved= */ Set.of(),
            /* hosts= */ Collections.emptySortedMap(),
            UnwatchedResources.NOT_QUERIED,
            ObservedPreflight.NONE,
            /* openShift= */ false,
            /* backups= */ List.of(),
            /* operator= */ Optional.empty(),
            /* operatorImage= */ Optional.empty(),
            /* evictedPods= */ Set.of(),
            /* forceDeletedPods= */ Set.of(),
            /* successors= */ Optional.empty(),
            SchedulingRoom.UNKNOWN),
        AerospikeState.NOT_QUERIED);
  }

  public ClusterSpec spec() {
    return resource.spec();
  }

  public ClusterStatus status() {
    return resource.status();
  }

  public ObjectNames names() {
    return resource.names();
  }

  /** Returns the operator state as the status has it, not yet updated from this observation. */
  public PersistedOperatorState storedState() {
    return resource.status().operatorState();
  }

  public UnwatchedResources unwatched() {
    return kubernetes.unwatched();
  }

  /** Returns the entries of a rack's ConfigMap, or none if it does not exist. */
  public JsonObject configMapData(int rack) {
    return object(names().configMap(rack))
        .map(map -> map.body().map("data"))
        .orElse(JsonObject.EMPTY);
  }

  /** Returns an entry of a rack's ConfigMap. */
  public Optional<String> configMapEntry(int rack, String key) {
    return configMapData(rack).text(key);
  }

  /** Returns the cluster's objects other than pods. */
  public SortedMap<ObjectRef, ObservedObject> objects() {
    return kubernetes.objects();
  }

  /** Returns the cluster's objects of one kind. Pods are not among them. */
  public Stream<ObservedObject> objects(ObjectKind kind) {
    return objects().values().stream().filter(object -> object.ref().kind() == kind);
  }

  public Optional<ObservedObject> object(ObjectRef ref) {
    return Optional.ofNullable(objects().get(ref));
  }

  /** Returns the database pods, sorted by name. */
  public List<ObservedPod> pods() {
    return kubernetes.pods();
  }

  public Optional<ObservedPod> pod(String name) {
    for (ObservedPod pod : pods()) {
      if (pod.name().equals(name)) {
        return Optional.of(pod);
      }
    }
    return Optional.empty();
  }

  /** Returns the addresses of a pod's Kubernetes node; unknown if they were not read. */
  public Reading<KubernetesNodeAddresses> host(String pod) {
    return kubernetes
        .hosts()
        .getOrDefault(pod, new Reading.Unknown<>("its Kubernetes node was not read"));
  }

  /** Returns the info response of a pod's server; unknown if it was not queried. */
  public Reading<AerospikeNodeInfo> node(String pod) {
    return aerospike.nodes().getOrDefault(pod, new Reading.Unknown<>("not queried"));
  }

  /** Returns the cluster key that a pod's server reports. */
  public Reading<String> clusterKey(String pod) {
    return node(pod).flatMap(info -> info.membership().key());
  }

  /**
   * Returns whether every cluster that a server reports consists of servers that respond. Otherwise
   * a server that the operator cannot reach is a member.
   */
  public boolean allMembersRespond() {
    List<AerospikeNodeInfo> nodes =
        pods().stream().flatMap(pod -> node(pod.name()).known().stream()).toList();
    return nodes.stream()
        .allMatch(
            one -> {
              long responding =
                  nodes.stream()
                      .filter(other -> other.membership().key().equals(one.membership().key()))
                      .count();
              return one.membership().size().map(size -> size <= responding).is(true);
            });
  }

  /** Returns the endpoints of the servers that serve requests. */
  public List<AerospikeEndpoint> servers() {
    return pods().stream()
        .filter(ObservedPod::isServerReady)
        .flatMap(pod -> pod.node().stream())
        .toList();
  }

  /**
   * Returns the endpoints of the started servers, including servers that are not ready. A server
   * can serve requests long before it is ready.
   */
  public List<AerospikeEndpoint> startedServers() {
    return pods().stream().flatMap(pod -> pod.node().stream()).toList();
  }

  /**
   * Returns the endpoints to query. The started servers are always included. If the operator is
   * allowed to replace lost pods, the servers on lost Kubernetes nodes are included too, because
   * they may still respond.
   */
  public List<AerospikeEndpoint> queriedServers() {
    if (resource.replaceLostPodsAfter().isEmpty()) {
      return startedServers();
    }
    Stream<AerospikeEndpoint> lost =
        NodeOutage.of(this).stream()
            .filter(outage -> outage.node().isLost() && !outage.pod().isServerStarted())
            .flatMap(outage -> outage.pod().endpoint().stream());
    return Stream.concat(startedServers().stream(), lost).toList();
  }

  public ObservedPreflight preflight() {
    return kubernetes.preflight();
  }

  public ObservedCluster withPreflightPods(List<ObservedPod> pods) {
    return with(kubernetes.withPreflight(new ObservedPreflight(pods, preflight().rejections())));
  }

  /** Adds preflight pods that the API server would refuse. The map's keys are pod names. */
  public ObservedCluster withPreflightRejections(Map<String, Failure> more) {
    Map<String, Failure> all = new TreeMap<>(preflight().rejections());
    all.putAll(more);
    return with(kubernetes.withPreflight(new ObservedPreflight(preflight().pods(), all)));
  }

  /**
   * Adds the backups, restores and schedules that refer to this cluster, and ignores the other
   * candidates.
   */
  public ObservedCluster withBackups(List<BackupResource> candidates) {
    List<BackupResource> own =
        candidates.stream().filter(one -> one.cluster().equals(resource.key())).toList();
    return with(kubernetes.withBackups(own));
  }

  public ObservedCluster withResource(ClusterResource other) {
    return new ObservedCluster(other, kubernetes, aerospike);
  }

  /**
   * Returns a copy with the last valid spec, or this observation if the status records no valid
   * spec.
   */
  public ObservedCluster withLastValidSpec() {
    return status().lastValidSpec().map(resource::withSpec).map(this::withResource).orElse(this);
  }

  /** Records the kinds that the API server does not serve. */
  public ObservedCluster withUnserved(Set<ObjectKind> kinds) {
    return with(kubernetes.withUnserved(kinds));
  }

  public ObservedCluster withOpenShift(boolean openShift) {
    return with(kubernetes.withOpenShift(openShift));
  }

  /** Sets the image from which new pods can copy their agent. */
  public ObservedCluster withOperatorImage(Optional<String> image) {
    return with(kubernetes.withOperatorImage(image));
  }

  public ObservedCluster withOperator(OperatorLocation location) {
    return with(kubernetes.withOperator(location));
  }

  public ObservedCluster withHosts(SortedMap<String, Reading<KubernetesNodeAddresses>> addresses) {
    return with(kubernetes.withHosts(addresses));
  }

  /**
   * Adds the unwatched resources. Those that were found also become part of {@link #objects}.
   *
   * <p>This is also where each pod is combined with its Node. When a Kubernetes node fails, the
   * status of a pod that was already unready does not change, so only the Node shows that the state
   * of the server is unknown.
   */
  public ObservedCluster withUnwatched(UnwatchedResources read) {
    ObservedCluster complete = with(kubernetes.withUnwatched(read));
    List<ObservedPod> pods =
        pods().stream().map(pod -> complete.isOnLostNode(pod) ? pod.onLostNode() : pod).toList();
    return with(complete.kubernetes.withPods(pods));
  }

  /**
   * Returns whether no kubelet reports on this pod, because its Kubernetes node is unreachable or
   * deleted. If the operator may not read Nodes, only the pod's own status can show that.
   */
  public boolean isOnLostNode(ObservedPod pod) {
    return pod.server() == ServerContainerState.UNKNOWN
        || NodeOutage.of(this, pod)
            .filter(outage -> pod.nodeName().isPresent() && outage.node().isLost())
            .isPresent();
  }

  /**
   * Adds the info responses of the servers. A server that is not ready but reports a partition map
   * is marked as joining. If the responses show that the clocks agree, a cluster from the Go
   * operator gets the default that depends on them.
   */
  public ObservedCluster withNodes(SortedMap<String, Reading<AerospikeNodeInfo>> responses) {
    List<ObservedPod> pods =
        pods().stream()
            .map(pod -> pod.withPartitionMap(hasPartitionMap(responses, pod.name())))
            .toList();
    ObservedCluster queried =
        new ObservedCluster(
            resource,
            kubernetes.withPods(pods),
            new AerospikeState(
                responses,
                aerospike.settings(),
                Optional.empty(),
                Optional.empty(),
                aerospike.service(),
                aerospike.agents()));
    return !resource.defaults().resolvesConflictsByTime() && ServerClocks.agree(queried)
        ? queried.withResource(resource.withDefaults(resource.defaults().withAgreedClocks()))
        : queried;
  }

  private static boolean hasPartitionMap(
      Map<String, Reading<AerospikeNodeInfo>> responses, String pod) {
    return Optional.ofNullable(responses.get(pod))
        .flatMap(Reading::known)
        .flatMap(node -> node.migrations().partitionGeneration().known())
        .filter(generation -> generation >= 0)
        .isPresent();
  }

  /**
   * Returns the state of a pod's agent. It is empty for an older pod, or if the port is blocked.
   */
  public Optional<AgentState> agent(String pod) {
    return Optional.ofNullable(aerospike.agents().get(pod));
  }

  public ObservedCluster withAgents(Map<String, AgentState> states) {
    return new ObservedCluster(
        resource,
        kubernetes,
        new AerospikeState(
            aerospike.nodes(),
            aerospike.settings(),
            aerospike.firstKeyReading(),
            aerospike.migrationReading(),
            aerospike.service(),
            states));
  }

  public ObservedCluster withSettings(ObservedRuntimeConfig settings) {
    return new ObservedCluster(
        resource,
        kubernetes,
        new AerospikeState(
            aerospike.nodes(),
            settings,
            aerospike.firstKeyReading(),
            aerospike.migrationReading(),
            aerospike.service(),
            aerospike.agents()));
  }

  /**
   * Adds the time since which the nodes have reported their cluster key. Call this method after
   * {@link #withNodes}.
   */
  public ObservedCluster withFirstKeyReading(Optional<FirstKeyReading> reading) {
    return new ObservedCluster(
        resource,
        kubernetes,
        new AerospikeState(
            aerospike.nodes(),
            aerospike.settings(),
            reading,
            aerospike.migrationReading(),
            aerospike.service(),
            aerospike.agents()));
  }

  /**
   * Adds the time since which the nodes have reported their migration counts. Call this method
   * after {@link #withNodes}.
   */
  public ObservedCluster withMigrationsSince(Optional<MigrationReading> previous, Instant now) {
    return new ObservedCluster(
        resource,
        kubernetes,
        new AerospikeState(
            aerospike.nodes(),
            aerospike.settings(),
            aerospike.firstKeyReading(),
            Optional.of(MigrationReading.after(previous, this, now)),
            aerospike.service(),
            aerospike.agents()));
  }

  /**
   * Adds the ways in which the Aerospike nodes refuse client requests or drop records. Many of
   * these faults show only as a rising error counter, so the responses are compared with those in
   * {@code previous}. Call this method after {@link #withNodes}.
   *
   * <p>"Service" here means serving clients, not a Kubernetes Service.
   */
  public ObservedCluster withServiceSince(ServiceState previous, Instant now) {
    return new ObservedCluster(
        resource,
        kubernetes,
        new AerospikeState(
            aerospike.nodes(),
            aerospike.settings(),
            aerospike.firstKeyReading(),
            aerospike.migrationReading(),
            previous.after(this, now),
            aerospike.agents()));
  }

  private ObservedCluster with(KubernetesState other) {
    return new ObservedCluster(resource, other, aerospike);
  }

  /** Adds the database pods that the watch has seen being evicted. */
  public ObservedCluster withEvictedPods(Set<Uid> uids) {
    return with(kubernetes.withEvictedPods(uids));
  }

  /** Adds the database pods that the watch has seen being deleted without a grace period. */
  public ObservedCluster withForceDeletedPods(Set<Uid> uids) {
    return with(kubernetes.withForceDeletedPods(uids));
  }

  /** Returns whether the pod with this UID has left, or is leaving, by an allowed eviction. */
  public boolean wasEvicted(Uid uid) {
    Optional<ObservedPod> present =
        pods().stream().filter(pod -> pod.uid().equals(uid)).findFirst();
    return present
        .map(pod -> pod.readiness().evicted())
        .orElseGet(() -> kubernetes.evictedPods().contains(uid));
  }

  /** Adds the answer to the question whether the pods that are about to stop could start again. */
  public ObservedCluster withSuccessors(SuccessorFacts facts) {
    return with(kubernetes.withSuccessors(facts));
  }

  public SchedulingRoom schedulingRoom() {
    return kubernetes.schedulingRoom();
  }

  public ObservedCluster withSchedulingRoom(SchedulingRoom room) {
    return room.equals(schedulingRoom()) ? this : with(kubernetes.withSchedulingRoom(room));
  }

  /** Returns the PersistentVolume names of a pod by PVC name. */
  public SortedMap<String, String> volumesOf(String pod) {
    TreeMap<String, String> volumes = new TreeMap<>();
    objects(ObjectKind.PERSISTENT_VOLUME_CLAIM)
        .filter(pvc -> pvc.ref().name().endsWith("-" + pod))
        .forEach(
            pvc ->
                pvc.body()
                    .map("spec")
                    .nonEmptyText("volumeName")
                    .ifPresent(name -> volumes.put(pvc.ref().name(), name)));
    return volumes;
  }

  /** Returns the kind of network policy that the cluster should have; empty if it needs none. */
  public Optional<ObjectKind> networkPolicyKind() {
    // After hostNetwork was removed from the spec, the pods leave that network one at a time.
    boolean onHostNetwork =
        spec().pod().hostNetwork()
            || pods().stream()
                .map(ObservedPod::network)
                .anyMatch(pod -> pod.podIp().isPresent() && pod.podIp().equals(pod.hostIp()));
    return spec().networking().policyKind(resource.defaults(), onHostNetwork);
  }

  /**
   * Returns the kind of the requested network policy, if the API server does not serve that kind.
   */
  public Optional<ObjectKind> unservedNetworkPolicy() {
    return networkPolicyKind().filter(kubernetes.unserved()::contains);
  }

  /**
   * Groups these pods by their cluster key for a message, such as "a, b | c". A pod with an unknown
   * key is left out.
   */
  public String describeClusters(List<String> pods) {
    return pods.stream()
        .flatMap(pod -> clusterKey(pod).known().stream())
        .distinct()
        .map(
            key -> String.join(", ", pods.stream().filter(pod -> clusterKey(pod).is(key)).toList()))
        .collect(Collectors.joining(" | "));
  }
}
