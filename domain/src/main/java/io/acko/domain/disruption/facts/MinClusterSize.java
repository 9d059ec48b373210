package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.topology.HibernationProgress;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The {@code min-cluster-size} that the servers should have now (ADR 0097).
 *
 * <p>While all copies of a record are on stopped pods, the other servers treat the record as
 * nonexistent. If a client then updates one bin, those servers create a new record, which later
 * replaces the real record. The minimum prevents that: while too few servers run, they form no
 * cluster and serve no client.
 *
 * <p>The first of these rules that applies gives the value:
 *
 * <ol>
 *   <li>A cluster that hibernates or resumes requires all its members.
 *   <li>A value in the spec is used, once the cluster has that many members.
 *   <li>A cluster with {@link RequiredMembers} requires their count. Aerospike also counts nodes
 *       that lack the records, such as a new, empty pod. The value is one higher for each such
 *       node, so that the node cannot take the place of a required member.
 *   <li>Otherwise it is 1, which is the server's default.
 * </ol>
 *
 * @param size the value for the members of the cluster; at least 1
 * @param required the pods that store the records; present only if the value follows from the third
 *     rule
 */
public record MinClusterSize(int size, Optional<RequiredMembers> required) {
  /** Any server may run alone. */
  public static final MinClusterSize NONE = exactly(1);

  /** Returns the value for the observed cluster and its history. */
  public static MinClusterSize of(SafetyContext context) {
    return context
        .operatorState()
        .hibernation()
        .filter(
            hibernation -> !HibernationProgress.missing(context.observed(), hibernation).isEmpty())
        .map(hibernation -> exactly(hibernation.memberPods().size()))
        .orElseGet(() -> outsideHibernation(context));
  }

  /** Returns the value that applies once a hibernation has ended. */
  public static MinClusterSize outsideHibernation(SafetyContext context) {
    MinClusterSize accepted =
        specified(context.spec())
            .map(value -> value.reachable(context))
            .orElseGet(() -> calculated(context));
    // The user may lower min-cluster-size to end an outage. That value is used even if the rest of
    // the new spec cannot be applied.
    return specified(context.observed().resource().requestedSpec())
        .filter(requested -> requested.size <= accepted.size)
        .orElse(accepted);
  }

  /**
   * Returns a remark for a message that offers to go on without these pods. It warns that too few
   * pods would remain, because a consent does not lower the minimum. Empty if enough pods remain.
   */
  public static String outageWithout(SafetyContext context, List<String> pods) {
    MinClusterSize minimum = outsideHibernation(context);
    List<String> remaining =
        context.topology().pods().stream()
            .filter(pod -> !pods.contains(pod))
            .filter(pod -> WaitingServers.respondsOrWaits(context.observed(), pod))
            .toList();
    boolean stops =
        minimum
            .required
            .map(required -> !required.areAmong(remaining))
            .orElse(minimum.size > 1 && remaining.size() < minimum.size);
    return stops ? " (the cluster then stops serving, because of its min-cluster-size)" : "";
  }

  /**
   * Limits the value to the number of pods that have joined. One edit can raise both the size and
   * the minimum. A new pod that started with the higher minimum before enough pods have joined
   * would dissolve the running cluster (server 8.1.2).
   */
  private MinClusterSize reachable(SafetyContext context) {
    List<String> holders = context.records().holders();
    return holders.isEmpty() ? this : exactly(Math.min(size, holders.size()));
  }

  private static MinClusterSize exactly(int size) {
    return new MinClusterSize(Math.max(1, size), Optional.empty());
  }

  private static Optional<MinClusterSize> specified(ClusterSpec spec) {
    return ServerConfig.minClusterSize(spec).map(MinClusterSize::exactly);
  }

  private static MinClusterSize calculated(SafetyContext context) {
    ObservedCluster observed = context.observed();
    // With OrderedReady, the first pod would wait for pods that are created only once it is ready.
    if (OrderedPodCreation.applies(observed)) {
      return NONE;
    }
    return RequiredMembers.of(context)
        .map(
            required ->
                new MinClusterSize(
                    required.count() + nodesWithoutRecords(observed, required),
                    Optional.of(required)))
        .orElse(NONE);
  }

  /**
   * Counts the nodes that add to the cluster size but are not among the required members.
   *
   * <p>Normally only nodes that have joined are counted. Otherwise a pod that cannot start would
   * raise the minimum, and the next failure would be an outage. During an outage, every pod that
   * has passed its init containers is counted, because its server could join at any moment.
   */
  private static int nodesWithoutRecords(ObservedCluster observed, RequiredMembers required) {
    boolean isOutage = !required.arePresent(observed);
    return (int)
        others(observed, required)
            .filter(
                pod ->
                    isOutage
                        ? pod.server() != ServerContainerState.ABSENT && !pod.terminating()
                        : isWithRequiredMember(observed, required, pod.name()))
            .count();
  }

  private static Stream<ObservedPod> others(ObservedCluster observed, RequiredMembers required) {
    return observed.pods().stream().filter(pod -> !required.pods().contains(pod.name()));
  }

  /**
   * Returns whether the pod reports the same cluster key as a required member. Nodes without a
   * cluster all have the key 0, and may be about to form one together. That does not apply to a
   * node that lacks the records and is cut off from all other nodes. It cannot make up the minimum,
   * so the required members must not wait for it.
   */
  private static boolean isWithRequiredMember(
      ObservedCluster observed, RequiredMembers required, String pod) {
    return observed.clusterKey(pod) instanceof Reading.Known(var key)
        && required.pods().stream().anyMatch(member -> observed.clusterKey(member).is(key))
        && (required.pods().contains(pod) || RequiredMembers.isConnected(observed, pod));
  }

  /**
   * Returns the value to send to each running server whose {@code min-cluster-size} is wrong, by
   * pod name. A member refuses a value above the size of its cluster (server 8.1.2), so it gets
   * that value later. Until then it needs all members but one, which protects the records that this
   * cluster has spread over them. One of the {@link WaitingServers} takes a lower value from the
   * ConfigMap instead.
   */
  public SortedMap<String, Integer> corrections(ObservedCluster observed) {
    SortedMap<String, Integer> corrections = new TreeMap<>();
    for (ObservedPod pod : observed.pods()) {
      if (!(observed.node(pod.name()) instanceof Reading.Known(var node))
          || isLeftAlone(observed, pod)) {
        continue;
      }
      int running = node.minClusterSize().orElse(size);
      int desired = valueFor(observed, pod.name(), running);
      boolean isAccepted =
          node.membership().member().is(false)
              || node.membership().size().map(members -> members >= desired).is(true);
      if (desired != running && isAccepted) {
        corrections.put(pod.name(), desired);
      } else if (desired > running && required.isPresent()) {
        node.membership()
            .size()
            .known()
            .map(members -> members - 1)
            .filter(interim -> interim > running)
            .ifPresent(interim -> corrections.put(pod.name(), interim));
      }
    }
    return corrections;
  }

  /**
   * Returns the minimum for one server. When some nodes are cut off and the cluster recovers
   * without them, its minimum becomes lower. The nodes that are cut off must not get that lower
   * value. They would form a second cluster, and serve their outdated records.
   */
  private int valueFor(ObservedCluster observed, String pod, int running) {
    if (required.isEmpty() || isWithRequiredMember(observed, required.get(), pod)) {
      return size;
    }
    long responding =
        others(observed, required.get())
            .filter(other -> observed.node(other.name()).known().isPresent())
            .count();
    return Math.max(size, Math.min(running, required.get().count() + (int) responding));
  }

  /**
   * Returns whether the pod keeps a value that an administrator may have set by hand. That applies
   * to a pod of the Go operator, unless this operator has a value for it or may have sent it one.
   */
  private boolean isLeftAlone(ObservedCluster observed, ObservedPod pod) {
    return pod.isFromGoOperator()
        && pod.containers().appliedSettings().isEmpty()
        && required.isEmpty()
        && !mayHaveBeenCalculated(observed)
        && observed
                .resource()
                .desiredAndAppliedSpecs()
                .map(MinClusterSize::specified)
                .distinct()
                .count()
            == 1;
  }

  /** A calculated minimum must end with its reason, as when a namespace is declared a cache. */
  private static boolean mayHaveBeenCalculated(ObservedCluster observed) {
    return specified(observed.spec()).isEmpty()
        && !OrderedPodCreation.applies(observed)
        && observed.storedState().disruption().hasHistory()
        && observed.objects(ObjectKind.PERSISTENT_VOLUME_CLAIM).findAny().isPresent();
  }
}
