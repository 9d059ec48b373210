package io.acko.domain.observation;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.api.Provisional;
import io.acko.domain.spec.AccessAddressSource;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.Store;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The resources without an informer that a reconcile must read directly.
 *
 * @param objects objects of unwatched kinds
 * @param listNodes whether to list the Kubernetes nodes
 * @param volumes the PersistentVolumes whose node affinity is needed
 * @param eventsOf the objects whose Events are needed
 * @param nodeAddresses whether the addresses of all Kubernetes nodes are needed
 * @param healthOf the Kubernetes nodes whose health is needed
 * @param scheduling what to read to predict whether a pod could be scheduled; empty if no
 *     prediction is needed
 * @param selectorsOf the kinds (PDB, Service, NetworkPolicy) to list in the Kubernetes namespace,
 *     in order to read their selectors
 */
@Provisional
public record UnwatchedResourceQuery(
    SortedSet<ObjectRef> objects,
    boolean listNodes,
    SortedSet<String> volumes,
    List<Uid> eventsOf,
    boolean nodeAddresses,
    SortedSet<String> healthOf,
    Optional<SchedulingQuery> scheduling,
    Set<ObjectKind> selectorsOf) {

  /** Reads nothing. */
  public static final UnwatchedResourceQuery NOTHING =
      new UnwatchedResourceQuery(
          /* objects= */ new TreeSet<>(),
          /* listNodes= */ false,
          /* volumes= */ new TreeSet<>(),
          /* eventsOf= */ List.of(),
          /* nodeAddresses= */ false,
          /* healthOf= */ new TreeSet<>());

  public UnwatchedResourceQuery {
    objects = Collections.unmodifiableSortedSet(new TreeSet<>(objects));
    volumes = Collections.unmodifiableSortedSet(new TreeSet<>(volumes));
    eventsOf = List.copyOf(eventsOf);
    healthOf = Collections.unmodifiableSortedSet(new TreeSet<>(healthOf));
    selectorsOf = Collections.unmodifiableSortedSet(new TreeSet<>(selectorsOf));
  }

  /** Creates a query that needs no selectors. */
  public UnwatchedResourceQuery(
      SortedSet<ObjectRef> objects,
      boolean listNodes,
      SortedSet<String> volumes,
      List<Uid> eventsOf,
      boolean nodeAddresses,
      SortedSet<String> healthOf,
      Optional<SchedulingQuery> scheduling) {
    this(objects, listNodes, volumes, eventsOf, nodeAddresses, healthOf, scheduling, Set.of());
  }

  /** Creates a query that does not concern a change of the scheduling constraints. */
  public UnwatchedResourceQuery(
      SortedSet<ObjectRef> objects,
      boolean listNodes,
      SortedSet<String> volumes,
      List<Uid> eventsOf,
      boolean nodeAddresses,
      SortedSet<String> healthOf) {
    this(objects, listNodes, volumes, eventsOf, nodeAddresses, healthOf, Optional.empty());
  }

  /**
   * Returns the query for a cluster. It covers:
   *
   * <ul>
   *   <li>the Prometheus objects of the desired and the last applied spec,
   *   <li>the addresses of Kubernetes nodes, if the pods advertise them,
   *   <li>the Kubernetes nodes that could run a pod, if that pod may have lost a local volume,
   *   <li>the health of the Kubernetes nodes of unready pods and of members that have vanished,
   *       even if the cluster is paused or being deleted.
   * </ul>
   */
  public static UnwatchedResourceQuery of(ObservedCluster cluster) {
    ClusterResource resource = cluster.resource();
    TreeSet<String> nodes = new TreeSet<>(nodesOfVanishedPods(cluster));
    TreeSet<String> volumes = new TreeSet<>();
    for (ObservedPod pod : cluster.pods()) {
      pod.nodeName().filter(_ -> NodeOutage.mayAffect(pod)).ifPresent(nodes::add);
      if (pod.awaitsNode() && pod.problem().isPresent()) {
        volumes.addAll(cluster.volumesOf(pod.name()).values());
      }
    }
    if (resource.deleting() || resource.spec().paused()) {
      return new UnwatchedResourceQuery(
          /* objects= */ new TreeSet<>(),
          !volumes.isEmpty(),
          volumes,
          /* eventsOf= */ List.of(),
          needsZones(cluster),
          nodes);
    }
    List<ObservedPod> moving =
        cluster.pods().stream().filter(pod -> mayHaveLostVolume(resource, pod)).toList();
    moving.forEach(pod -> volumes.addAll(cluster.volumesOf(pod.name()).values()));
    // A hibernated cluster resumes with the addresses of the applied spec.
    boolean nodeAddresses =
        resource.desiredAndAppliedSpecs().anyMatch(UnwatchedResourceQuery::advertisesNodeAddress);
    TreeSet<ObjectRef> objects = new TreeSet<>(forPrometheus(resource));
    for (Rack rack : resource.spec().racks()) {
      CopiedRack.of(cluster, rack.id())
          .ifPresent(copied -> copied.unobservedPods().forEach(objects::add));
    }
    return new UnwatchedResourceQuery(
        objects,
        !moving.isEmpty() || !volumes.isEmpty(),
        volumes,
        List.of(),
        nodeAddresses || needsZones(cluster),
        nodes);
  }

  /** If a pod has vanished unobserved, its former Node may show that the machine has failed. */
  private static List<String> nodesOfVanishedPods(ObservedCluster cluster) {
    DisruptionState history = cluster.storedState().disruption();
    List<Uid> present = cluster.pods().stream().map(ObservedPod::uid).toList();
    return history.namespaces().values().stream()
        .flatMap(namespace -> namespace.stores().values().stream())
        .map(Store::server)
        .filter(server -> !present.contains(server.pod()))
        .flatMap(server -> server.node().stream())
        .distinct()
        .toList();
  }

  private static boolean advertisesNodeAddress(ClusterSpec spec) {
    return ServerConfig.ofRacks(spec)
        .flatMap(config -> config.injectedAddresses(spec).stream())
        .anyMatch(AccessAddressSource::isReadFromNode);
  }

  /**
   * Returns whether the zones of the Kubernetes nodes must be read. The status remembers the zones,
   * so they are read in only two cases: a server runs on a Kubernetes node that the status does not
   * list, or the status lists only one Kubernetes node although there are several pods.
   */
  private static boolean needsZones(ObservedCluster cluster) {
    Set<String> known =
        cluster
            .resource()
            .status()
            .faultTolerance()
            .map(one -> one.zones().keySet())
            .orElse(Set.of());
    return (known.size() == 1 && cluster.pods().size() > 1)
        || cluster.pods().stream()
            .anyMatch(pod -> pod.isServerStarted() && !pod.isOnAnyNodeOf(known));
  }

  /**
   * Returns whether a Pending pod may have lost a local volume. The result is always false without
   * {@code deleteLocalStorageOnRestart}, because the operator would then not act on a lost volume.
   */
  private static boolean mayHaveLostVolume(ClusterResource resource, ObservedPod pod) {
    return pod.awaitsNode() && !resource.spec().storage().classesDeletedOnRestart().isEmpty();
  }

  private static SortedSet<ObjectRef> forPrometheus(ClusterResource resource) {
    TreeSet<ObjectRef> refs = new TreeSet<>();
    if (resource.status().milestones().hasMonitoringObjects()) {
      refs.add(resource.names().serviceMonitor());
      refs.add(resource.names().prometheusRule());
    }
    resource.desiredAndAppliedSpecs().map(resource::monitoringObjects).forEach(refs::addAll);
    return refs;
  }

  /** Returns a query that also reads the selectors of all objects of a kind. */
  public UnwatchedResourceQuery withSelectorsOf(ObjectKind kind) {
    Set<ObjectKind> kinds = new TreeSet<>(selectorsOf);
    kinds.add(kind);
    return new UnwatchedResourceQuery(
        objects, listNodes, volumes, eventsOf, nodeAddresses, healthOf, scheduling, kinds);
  }

  /** Returns a query that also reads the addresses and roles of all Kubernetes nodes. */
  public UnwatchedResourceQuery withNodeAddresses() {
    return new UnwatchedResourceQuery(
        objects,
        listNodes,
        volumes,
        eventsOf,
        /* nodeAddresses= */ true,
        healthOf,
        scheduling,
        selectorsOf);
  }

  /** Returns whether there is nothing to read. */
  public boolean isEmpty() {
    return equals(NOTHING);
  }
}
