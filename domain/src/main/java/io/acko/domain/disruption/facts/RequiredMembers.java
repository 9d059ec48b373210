package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.placement.Placements;
import io.acko.domain.placement.Quorum;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.ReplicatedStorage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The pods that store the records, and how many of them must run so that every record has a running
 * copy (ADR 0097). {@link MinClusterSize} is derived from this.
 *
 * <p>With five pods and two replicas, for example, any four pods have every record. If the volume
 * of one pod is lost, all of the other four are required, and its empty replacement does not count.
 *
 * @param pods the pods whose stored records are needed
 * @param count how many of these pods must run; at least 1 and at most all of them
 */
public record RequiredMembers(List<String> pods, int count) {
  public RequiredMembers {
    pods = List.copyOf(pods);
  }

  /** Returns the requirement; empty if the cluster has no stored records to protect. */
  public static Optional<RequiredMembers> of(SafetyContext context) {
    if (!context.operatorState().disruption().hasHistory()) {
      return withoutHistory(context);
    }
    Placements needed =
        context.records().protectedByMinimum().stream()
            .filter(records -> !isOnlyOnOnePod(records, context.topology().pods()))
            .map(NamespaceRecords::needed)
            .reduce(Placements.NONE, Placements::and);
    List<String> available = available(context.observed(), needed.stores());
    Quorum preferred = needed.quorum(available);
    // A pod that lacks its data starts empty as soon as the other listed pods respond. If that may
    // lose records, it must also wait for the pods to which it has given copies.
    boolean mayLoseListedStore =
        !preferred.isMetBy(available)
            && preferred.stores().stream().anyMatch(context.records()::waitsWithoutData);
    Quorum quorum = mayLoseListedStore ? needed.quorumOfAllStores() : preferred;
    return among(quorum.stores(), quorum.count());
  }

  /**
   * Returns whether all pods but one are known to lack the namespace. They accept no requests for
   * it, so they may serve the other namespace without that pod.
   */
  private static boolean isOnlyOnOnePod(NamespaceRecords records, List<String> pods) {
    return pods.size() > 1 && !records.mayBeOverwrittenBy(pods);
  }

  /**
   * Returns those of the pods whose servers could form a cluster now. The last running server is
   * connected to no other, but it counts.
   */
  private static List<String> available(ObservedCluster observed, List<String> pods) {
    List<String> loaded = loaded(observed, pods);
    return loaded.stream()
        .filter(
            pod ->
                loaded.size() == 1 || isConnected(observed, pod) || mayBeConnected(observed, pod))
        .toList();
  }

  /**
   * One of the {@link WaitingServers} does not report its connections. It is known to be cut off
   * only if there are servers that respond, and none of them has a connection.
   */
  private static boolean mayBeConnected(ObservedCluster observed, String pod) {
    List<String> others =
        observed.pods().stream()
            .map(ObservedPod::name)
            .filter(name -> observed.node(name).known().isPresent())
            .toList();
    return WaitingServers.isWaiting(observed, pod)
        && (others.isEmpty() || others.stream().anyMatch(name -> isConnected(observed, name)));
  }

  private static List<String> loaded(ObservedCluster observed, List<String> pods) {
    return pods.stream().filter(pod -> WaitingServers.respondsOrWaits(observed, pod)).toList();
  }

  /**
   * Returns whether the server responds, and is not known to be cut off from all other servers. A
   * server closes the heartbeat connection to a peer that has been silent for a few seconds (server
   * 8.1.2).
   */
  static boolean isConnected(ObservedCluster observed, String pod) {
    return observed.node(pod).map(node -> !node.membership().connections().is(0)).is(true);
  }

  /**
   * Limits the count to the pods that still have their records, because waiting does not bring back
   * a lost volume.
   */
  private static Optional<RequiredMembers> among(List<String> pods, int count) {
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of(new RequiredMembers(pods, Math.clamp(count, 1, pods.size())));
  }

  /**
   * Returns the requirement for a cluster whose status has no history. That happens if the cluster
   * was created again on its old PVCs. Those PVCs, and later the ConfigMaps, then show where the
   * records may be. A new cluster has no requirement.
   */
  private static Optional<RequiredMembers> withoutHistory(SafetyContext context) {
    ObservedCluster observed = context.observed();
    List<String> podsWithVolume =
        Stream.of(
                observed.names().pods(context.spec()),
                context.topology().pods(),
                InheritedPvcs.of(observed).pods())
            .flatMap(List::stream)
            .distinct()
            .filter(pod -> ClusterPvcs.hasCurrentVolume(observed, pod))
            .sorted()
            .toList();
    if (podsWithVolume.isEmpty()
        || ReplicatedStorage.factors(context.spec(), observed.names()).isEmpty()) {
      return Optional.empty();
    }
    Optional<RequiredMembers> published =
        observed
            .objects(ObjectKind.CONFIG_MAP)
            .flatMap(configMap -> inFiles(configMap.body().map("data")).stream())
            .findFirst();
    if (published.isPresent()) {
      List<String> remaining =
          published.get().pods.stream().filter(podsWithVolume::contains).toList();
      return among(remaining, published.get().count);
    }
    // The former cluster may have been deleted while one PVC was empty or outdated. The PVCs do not
    // show which one, so all pods are required until the new cluster has recorded its own members.
    boolean isRecreated = context.topology().statefulSets().isEmpty();
    return isRecreated ? among(podsWithVolume, podsWithVolume.size()) : Optional.empty();
  }

  /** Reads the requirement from the data of a ConfigMap. */
  private static Optional<RequiredMembers> inFiles(JsonObject data) {
    return StartupFiles.number(data, StartupFiles.REQUIRED_MEMBERS)
        .flatMap(count -> among(StartupFiles.members(data), count));
  }

  /** Returns whether enough of the pods have a server that could be a member of a cluster. */
  public boolean arePresent(ObservedCluster observed) {
    return pods.size() - absent(observed).size() >= count;
  }

  /**
   * Returns the pods whose server is stopped, loading its records or unreachable. If the nodes
   * report more members than have responded to the operator, a started server that does not respond
   * may be one of those members. It then does not count as absent.
   */
  public List<String> absent(ObservedCluster observed) {
    boolean hasUnseenMembers =
        !FormedCluster.allOf(observed).stream().allMatch(FormedCluster::isFullyObserved);
    return pods.stream()
        .filter(name -> !WaitingServers.respondsOrWaits(observed, name))
        .filter(
            name ->
                !hasUnseenMembers
                    || observed
                        .pod(name)
                        .filter(pod -> !pod.terminating() && !pod.server().isKnownToBeDown())
                        .isEmpty())
        .toList();
  }

  /** Returns the pods that have not found their data, and wait for the other pods. */
  public List<String> withoutData(SafetyContext context) {
    return pods.stream().filter(context.records()::waitsWithoutData).toList();
  }

  /**
   * Returns whether the pods that a scale-down has just removed must return. They must in three
   * cases:
   *
   * <ul>
   *   <li>The other pods no longer have every record.
   *   <li>No cluster serves, and the running servers could form one with the removed pods.
   *   <li>No cluster serves, and the user has reverted the scale-down.
   * </ul>
   *
   * <p>The running servers may already have every record. They cannot prove that, because a server
   * without a cluster keeps the migration counters of its last cluster (server 8.1.2).
   */
  public boolean dependOn(Collection<String> removed, SafetyContext context) {
    ObservedCluster observed = context.observed();
    List<String> others = new ArrayList<>(pods);
    others.removeAll(withoutData(context));
    if (!others.removeAll(removed)) {
      return false;
    }
    List<String> running = new ArrayList<>(available(observed, others));
    running.addAll(connectedButSilent(observed, others));
    boolean isOutage =
        !context.nodes().isEmpty() && FormedCluster.allOf(observed).isEmpty() && !areAmong(running);
    // If one of the last two servers is cut off, both look alike. One of them can still connect.
    Stream<String> mayConnect =
        running.isEmpty() ? loaded(observed, others).stream().limit(1) : running.stream();
    boolean wouldEndOutage = areAmong(Stream.concat(mayConnect, removed.stream()).toList());
    boolean isReverted = observed.names().pods(context.spec()).containsAll(removed);
    return !areAmong(others) || (isOutage && (wouldEndOutage || isReverted));
  }

  /**
   * Returns as many silent pods as a server has heartbeat connections that no response explains. A
   * server can miss a query in the moment in which the others form their next cluster, and that is
   * no outage. The connection to a server that hangs or has ended closes within seconds.
   */
  private static List<String> connectedButSilent(ObservedCluster observed, List<String> pods) {
    List<String> all = observed.pods().stream().map(ObservedPod::name).toList();
    int connected =
        all.stream()
            .flatMap(
                pod ->
                    observed
                        .node(pod)
                        .flatMap(node -> node.membership().connections())
                        .known()
                        .stream())
            .mapToInt(connections -> connections + 1)
            .max()
            .orElse(0);
    return pods.stream()
        .filter(pod -> observed.pod(pod).filter(ObservedPod::isServerStarted).isPresent())
        .filter(pod -> !WaitingServers.respondsOrWaits(observed, pod))
        .limit(Math.max(0, connected - loaded(observed, all).size()))
        .toList();
  }

  /** Returns whether enough of the pods are among these members. */
  public boolean areAmong(List<String> members) {
    return new Quorum(pods, count).isMetBy(members);
  }
}
