package io.acko.domain.disruption.checks;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DepartingPods;
import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.disruption.facts.OutdatedServers;
import io.acko.domain.disruption.facts.PodFacts;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SuccessorStorage;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Safety checks that depend on which Aerospike nodes have left or restarted since the cluster was
 * last stable. With two replicas, for example, a second loss may take the last copy of a record.
 * Aerospike does not report earlier losses, so the operator records them in the status.
 */
public final class NodeLossChecks {
  private NodeLossChecks() {}

  static List<Obstacle> checkHistoryKnown(SafetyContext context) {
    boolean known =
        context.lastStable().isPresent()
            || (context.members().isEmpty() && unacceptedLosses(context, "").isEmpty());
    return known
        ? List.of()
        : List.of(
            Obstacle.of(
                "the cluster has never been observed stable, so earlier node losses are unknown",
                new LastResort(
                    "if a pod prevents the cluster from becoming stable, delete that pod manually",
                    LastResort.DELETES_UNKNOWN_POD)));
  }

  /** Fails with this message if the targets would lose records without the user's consent. */
  static List<Obstacle> unacceptedLosses(SafetyContext context, String message) {
    SortedMap<String, String> risks = new TreeMap<>();
    for (String name : ServerConfig.namespaceNames(context.spec())) {
      SuccessorStorage.lossOnStop(context, name).ifPresent(_ -> risks.put(name, message));
    }
    return unlessAccepted(context, risks);
  }

  /** Fails unless the user accepts the loss of the records that are only on the departing pods. */
  static List<Obstacle> unlessAccepted(SafetyContext context, Map<String, String> risks) {
    return context
        .dataLossOverride()
        .failures(risks, name -> new DepartingPods(context, name).atRisk());
  }

  /**
   * Returns a message if the targets and the nodes that have already left could hold all copies of
   * a record. That is also assumed if the history does not include the namespace.
   */
  static Optional<String> tooManyLost(SafetyContext context, String namespace) {
    if (new DepartingPods(context, namespace).othersHaveCopies().is(true)) {
      return Optional.empty();
    }
    return Optional.of(
        "namespace %s had %s replicas when the cluster was last stable, and some records may now be only on %s"
            .formatted(
                namespace,
                new DepartingPods(context, namespace)
                    .stableReplicas()
                    .map(String::valueOf)
                    .orElse("an unknown number of"),
                String.join(", ", new DepartingPods(context, namespace).names())));
  }

  /** Returns whether {@link #tooManyLost} applies to a namespace whose loss is not accepted. */
  static boolean mayHaveLostAllReplicas(SafetyContext context) {
    return ServerConfig.namespaceNames(context.spec()).stream()
        .filter(name -> tooManyLost(context, name).isPresent())
        .anyMatch(
            name ->
                !context
                    .dataLossOverride()
                    .covers(name, new DepartingPods(context, name).atRisk()));
  }

  /**
   * Fails if the pod to repair is healthy. A pod is unhealthy if it is not ready, or if it is ready
   * but has left the cluster.
   */
  static List<String> checkTargetUnhealthy(SafetyContext context) {
    return context.targets().stream()
        .filter(name -> isHealthyMember(context, name))
        .filter(
            name ->
                context
                    .pod(name)
                    .filter(pod -> OutdatedServers.needsRestart(context, pod))
                    .isEmpty())
        .map(name -> name + " is ready and is not known to have left the cluster")
        .toList();
  }

  private static boolean isHealthyMember(SafetyContext context, String name) {
    boolean isOutside =
        switch (context.facts(name).membership()) {
          case MEMBER -> false;
          // In a cluster of two, the pod that stayed also looks isolated.
          case ISOLATED -> hasLeft(context, name) || !isReady(context, name);
          case NEVER_JOINED, STOPPED, REFUSED, ORPHAN, UNREADY -> true;
        };
    return !isOutside
        && context
            .pod(name)
            .filter(
                pod ->
                    OrderedPodCreation.blocksNewCluster(
                        context.observed(), context.operatorState(), pod))
            .isEmpty();
  }

  private static boolean isReady(SafetyContext context, String name) {
    return context.pod(name).filter(ObservedPod::isServerReady).isPresent();
  }

  private static boolean hasLeft(SafetyContext context, String name) {
    return context.operatorState().disruption().lostNodes().containsKey(name);
  }

  /**
   * Fails if a pod has left, but the nodes still report the cluster key from before. The key
   * changes whenever a node joins or leaves, so these nodes have not noticed the departure yet, and
   * their responses are outdated.
   */
  static List<String> keyChanged(SafetyContext context) {
    Optional<String> key = context.clusterKey();
    List<String> failures = new ArrayList<>();
    for (Map.Entry<String, LostNode> lost :
        context
            .operatorState()
            .disruption()
            .withLostNodes(replaced(context))
            .lostNodes()
            .entrySet()) {
      if (key.equals(Optional.of(lost.getValue().clusterKey()))
          && !hasStayed(context, lost.getKey(), lost.getValue().pod())) {
        failures.add(unnoticed(lost.getKey()));
      }
    }
    context.operatorState().journal().started().stream()
        .filter(entry -> key.equals(Optional.of(entry.clusterKey())))
        .forEach(entry -> failures.addAll(unnoticed(context, entry)));
    return failures.stream().distinct().toList();
  }

  /**
   * Returns a failure for each stopped pod whose departure the other nodes have not noticed. The
   * caller has checked that the cluster key is unchanged.
   *
   * <p>There is no failure if the old pod was unready and its replacement is ready. The key does
   * not change when an unready pod is removed, but it does change when the replacement joins. An
   * unchanged key therefore means that the replacement had already joined when the operator
   * recorded the key. This happens if the pod cache was stale.
   */
  private static List<String> unnoticed(SafetyContext context, Disruption disruption) {
    return disruption.pods().entrySet().stream()
        .filter(
            pod ->
                context.members().contains(pod.getKey())
                    || (disruption.isScaleDown() && disruption.wasReady()))
        .filter(pod -> !hasStayed(context, pod.getKey(), pod.getValue()))
        .filter(pod -> disruption.wasReady() || !isReady(context, pod.getKey()))
        .map(pod -> unnoticed(pod.getKey()))
        .toList();
  }

  private static String unnoticed(String pod) {
    return "the cluster key has not changed since " + pod + " left";
  }

  /** Returns whether the pod is a member and still has the given UID. */
  private static boolean hasStayed(SafetyContext context, String name, Uid uid) {
    return context.members().contains(name) && isSame(context, name, uid);
  }

  private static boolean isSame(SafetyContext context, String name, Uid uid) {
    return context.pod(name).filter(pod -> pod.uid().equals(uid)).isPresent();
  }

  /** Returns the nodes of the last stable snapshot that have since been lost or restarted. */
  public static Map<String, LostNode> lostNodes(SafetyContext context) {
    return losses(context, (name, uid) -> isNodeLost(context, name, uid));
  }

  /** Returns the nodes of the last stable snapshot whose pod is missing or has a new UID. */
  private static Map<String, LostNode> replaced(SafetyContext context) {
    return losses(context, (name, uid) -> !isSame(context, name, uid));
  }

  private static Map<String, LostNode> losses(
      SafetyContext context, BiPredicate<String, Uid> isLost) {
    Map<String, LostNode> found = new TreeMap<>();
    context
        .lastStable()
        .ifPresent(
            stable ->
                stable
                    .pods()
                    .forEach(
                        (name, uid) -> {
                          if (isLost.test(name, uid)) {
                            found.put(
                                name,
                                new LostNode(
                                    uid,
                                    stable.clusterKey(),
                                    context.now(),
                                    context.observed().wasEvicted(uid)));
                          }
                        }));
    return found;
  }

  private static boolean isNodeLost(SafetyContext context, String name, Uid uid) {
    Optional<ObservedPod> same = context.pod(name).filter(pod -> pod.uid().equals(uid));
    return same.filter(ObservedPod::isServerReady).isEmpty()
        || hasRestarted(context, name)
        || (isUnreachable(context, name) && hasChanged(context));
  }

  private static boolean isUnreachable(SafetyContext context, String name) {
    return context.observed().clusterKey(name).known().isEmpty();
  }

  /** Returns whether any node reports a cluster key other than the last stable one. */
  private static boolean hasChanged(SafetyContext context) {
    String before = context.lastStable().map(StableClusterSnapshot::clusterKey).orElse("");
    return context.nodes().stream()
        .flatMap(node -> node.membership().key().known().stream())
        .anyMatch(key -> !key.equals(before));
  }

  /** Detects a server container that restarted between two reconciles. */
  private static boolean hasRestarted(SafetyContext context, String name) {
    return started(context, name)
        .filter(start -> !start.isBefore(stableSince(context)))
        .isPresent();
  }

  /**
   * Returns the process start time. It may be a few seconds late, because uptime is rounded down
   * and was read earlier.
   */
  private static Optional<Instant> started(SafetyContext context, String name) {
    return context
        .node(name)
        .known()
        .map(AerospikeNodeInfo::host)
        .flatMap(host -> host.uptime().known())
        .map(context.now()::minus);
  }

  private static Instant stableSince(SafetyContext context) {
    return context.lastStable().map(StableClusterSnapshot::since).orElse(Instant.MAX);
  }

  /**
   * Fails if an isolated target may hold records that its restart would lose. Clients can write to
   * a server that runs apart from the cluster, as in a network partition. Those records exist
   * nowhere else, and a restart loses them unless they are stored on a PVC.
   */
  static List<Obstacle> checkIsolatedNodeEmpty(SafetyContext context) {
    ObservedCluster observed = context.observed();
    List<Obstacle> failures = new ArrayList<>();
    for (String pod : context.targets()) {
      Optional<String> separation = separation(context, pod);
      if (separation.isEmpty()) {
        continue;
      }
      Loss loss = Loss.onlyOn(List.of(pod));
      for (String name : NonPersistentNamespaces.namespaces(context.spec(), observed.names())) {
        if (!context.dataLossOverride().covers(name, loss) && !isEmpty(observed, pod, name)) {
          failures.add(
              Obstacle.of(
                  "%s %s and may hold records of namespace %s that no other node has; restore its connection to the other pods"
                      .formatted(pod, separation.get(), name),
                  context.dataLossOverride().offer(List.of(name), loss)));
        }
      }
    }
    return failures;
  }

  /**
   * Returns why the server may serve clients on its own. A server that refuses the connection, as
   * it does while it loads its records, serves no client. A server whose query times out may still
   * serve clients.
   */
  private static Optional<String> separation(SafetyContext context, String pod) {
    if (context.facts(pod).membership() == PodFacts.Membership.ISOLATED) {
      return Optional.of("formed a separate cluster");
    }
    boolean isCountedByOthers =
        !context.nodes().isEmpty()
            && context.nodes().stream()
                .allMatch(node -> node.membership().size().is(context.members().size() + 1));
    if (isCountedByOthers || context.pod(pod).filter(ObservedPod::isServerStarted).isEmpty()) {
      return Optional.empty();
    }
    // Every started server that has an address is queried together with the others.
    return Optional.ofNullable(context.observed().aerospike().nodes().get(pod))
        .flatMap(Reading::unknownReason)
        .filter(why -> !why.equals(AerospikeEndpoint.CONNECTION_REFUSED))
        .map(why -> "is running, does not respond (" + why + ")");
  }

  private static boolean isEmpty(ObservedCluster observed, String pod, String name) {
    return observed.node(pod).flatMap(node -> node.masterObjects(name)).is(0L);
  }
}
