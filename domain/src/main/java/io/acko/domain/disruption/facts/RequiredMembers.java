package io.acko.domain.disruption.facts;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.ReplicatedStorage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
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
    Optional<RecordHolders> latest = RecordHolders.latest(context);
    if (latest.isEmpty()) {
      return withoutHistory(context);
    }
    RecordHolders holders = latest.get();
    return holders.protectedReplicas().flatMap(replicas -> of(holders, replicas));
  }

  /**
   * While some holders are the sources of the others, or have lost one of two namespaces, not every
   * group of one size has all records. The requirement then lists one group that does, and requires
   * all its pods. A group of connected pods is preferred, so that the failure of a receiving pod
   * stops the service only briefly.
   */
  private static Optional<RequiredMembers> of(RecordHolders holders, int replicas) {
    List<String> intact = holders.intact();
    List<String> last = withLastCopies(holders);
    ObservedCluster observed = holders.context().observed();
    List<String> complete = new ArrayList<>(intact);
    complete.removeAll(holders.without(intact));
    int count = holders.pods().size() - (replicas - 1);
    boolean needsNoOthers =
        complete.equals(intact)
            || complete.stream().filter(pod -> isConnected(observed, pod)).count() >= count;
    if (last.isEmpty() && needsNoOthers && !holders.dependsOnSources()) {
      return among(complete, count);
    }
    List<String> sources = holders.snapshot().sources();
    List<String> waiting = MissingDataFiles.waiting(holders.snapshot(), observed);
    List<String> responding =
        intact.stream().filter(pod -> observed.node(pod).known().isPresent()).toList();
    List<String> group =
        Stream.of(
                intact.stream().filter(sources::contains),
                intact.stream().filter(pod -> sources.contains(pod) || isConnected(observed, pod)),
                // The last running server is connected to no other, but may have all records.
                responding.stream().filter(_ -> responding.size() == 1))
            .map(pods -> union(pods, last))
            .filter(pods -> Collections.disjoint(pods, waiting))
            .filter(holders::canServeSafely)
            .findFirst()
            .orElseGet(() -> union(intact.stream(), last));
    return among(group, group.size());
  }

  /**
   * Returns all pods that have records of a namespace in which some records have lost all current
   * copies. Older copies are included, because they are the best that remain.
   */
  private static List<String> withLastCopies(RecordHolders holders) {
    return holders.protectedNamespaces().stream()
        .filter(name -> !holders.haveAllRecords(holders.pods(), name))
        .flatMap(
            name -> Stream.concat(holders.intact(name).stream(), holders.withOlderCopies(name)))
        .toList();
  }

  private static List<String> union(Stream<String> pods, List<String> others) {
    return Stream.concat(pods, others.stream()).distinct().sorted().toList();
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
        .filter(name -> observed.node(name).known().isEmpty())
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
    // A pod with older copies can be required too, and only the last stable cluster lists it.
    return HolderFiles.history(context)
        .flatMap(snapshot -> MissingDataFiles.waiting(snapshot, context.observed()).stream())
        .distinct()
        .filter(pods::contains)
        .toList();
  }

  /**
   * Returns whether the pods that a scale-down has just removed must return. They must if the other
   * pods no longer have every record. During an outage, they also return if the user has reverted
   * the scale-down.
   */
  public boolean dependOn(Collection<String> removed, SafetyContext context) {
    ObservedCluster observed = context.observed();
    List<String> others = new ArrayList<>(pods);
    others.removeAll(withoutData(context));
    boolean isOutage = !context.nodes().isEmpty() && FormedCluster.allOf(observed).isEmpty();
    if (isOutage && observed.names().pods(context.spec()).containsAll(removed)) {
      others.removeIf(pod -> !removed.contains(pod) && !isConnected(observed, pod));
    }
    return others.removeAll(removed) && !areAmong(others);
  }

  /** Returns whether enough of the pods are among these members. */
  public boolean areAmong(List<String> members) {
    return pods.stream().filter(members::contains).count() >= count;
  }
}
