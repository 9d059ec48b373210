package io.acko.domain.disruption.checks;

import io.acko.domain.capacity.Usage;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SurplusNamespaces;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.storage.DeletedRecords;
import io.acko.domain.state.topology.PodRevisionComparison;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Refill;
import io.acko.domain.status.RefillPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides which planned restarts refill their pod, and which namespaces may be emptied (ADR 0073).
 *
 * <p>A server that starts from its old storage can bring deleted records back. A refill prevents
 * that: the pod starts with empty storage, and the other Aerospike nodes copy the current records
 * to it. This is safe only if those nodes have a copy of every record.
 */
public final class PlannedRefills {
  /**
   * How long a running server may take to become Ready before its pod is replaced without a refill.
   */
  public static final Duration STARTUP_GRACE = Duration.ofMinutes(1);

  private PlannedRefills() {}

  /**
   * Returns whether a pod that is due for a refill is unready only because it has just started.
   * Such a pod must not be replaced as broken, because that would skip the refill. The pod has
   * already received records. Without a refill, it would bring back the records that clients have
   * deleted since.
   */
  public static boolean isStarting(
      ObservedCluster observed, PersistedOperatorState state, ObservedPod pod) {
    return !pod.ready()
        && isRequested(observed.resource(), state.operation(), pod)
        && observed
            .node(pod.name())
            .flatMap(node -> node.host().uptime())
            .map(uptime -> uptime.compareTo(STARTUP_GRACE) < 0)
            .is(true);
  }

  /** Returns whether a planned restart of the pod, for any reason, empties its storage. */
  public static boolean isRequested(
      ClusterResource resource, Optional<OperationState> operation, ObservedPod pod) {
    return RefillRequest.isRequestedFor(resource.spec(), operation, pod)
        && !RefillRequest.namespaces(resource, pod).isEmpty();
  }

  /**
   * Returns whether any pod still needs a restart with refill, or has been deleted for a refill and
   * may still empty its storage. The result stays true throughout a rolling restart, so that the
   * ConfigMaps are prepared for refills before the first pod is deleted.
   */
  public static boolean isDue(ObservedCluster observed, PersistedOperatorState state) {
    ClusterResource resource = observed.resource();
    if (!resource.spec().requestsRefill()) {
      return false;
    }
    PodRevisionComparison revisions = PodRevisionComparison.of(observed);
    return state.disruption().refill().filter(Refill::isUndecided).isPresent()
        || observed.pods().stream()
            .filter(
                pod ->
                    !revisions.isCurrent(pod.name())
                        || RefillRequest.isPending(state.operation(), pod)
                        || pod.isOnAnyNodeOf(resource.spec().blockedNodes()))
            .anyMatch(pod -> isRequested(resource, state.operation(), pod));
  }

  /**
   * Returns the plan for a restart that has passed the safety checks. Those checks also pass if the
   * user accepts downtime or data loss, so this method checks again that each namespace to empty
   * has a second replica. Empty if no refill is requested.
   */
  public static Optional<RefillPlan> plan(SafetyContext context) {
    List<String> stored = RefillRequest.namespaces(context);
    if (stored.isEmpty()) {
      return Optional.empty();
    }
    boolean stable =
        !context.effect().endsStall()
            && context.targets().size() == 1
            && stored.stream().allMatch(name -> mayEmpty(context, name))
            && stored.stream().noneMatch(name -> SurplusNamespaces.commitsOnMaster(context, name))
            && stored.stream().noneMatch(name -> new MissingWrites(context, name).needProtection());
    return Optional.of(
        new RefillPlan(
            stored.stream()
                .filter(
                    name ->
                        stable
                            && isReplicated(
                                context.nodes(), name, ObservedNamespace::replicationFactor))
                .toList(),
            CapacityFacts.of(context)
                .map(
                    facts ->
                        facts.cluster().whileAway(context.targets()).forecast().reached().stream()
                            .allMatch(Usage::evicts))
                .is(true)));
  }

  /**
   * Returns whether the other nodes allow a refill, or the user accepts the risk. With too few
   * other nodes, one crash during the refill would make records read as absent.
   */
  static boolean mayEmpty(SafetyContext context, String namespace) {
    return allowsRefill(context, namespace)
        || context.dataLossOverride().covers(namespace, Loss.CRASH_DURING_REFILL);
  }

  /** Predicts which namespaces prevent a requested refill until the user accepts data loss. */
  public static List<String> prevented(SafetyContext all) {
    ObservedCluster observed = all.observed();
    ClusterResource resource = observed.resource();
    SafetyContext withoutOne = all.evicting(all.members().stream().limit(1).toList());
    // The room is known only if every pod that will exist has reported it.
    Stream<String> withoutRoom =
        observed.pods().stream()
            .filter(_ -> all.nodes().size() >= resource.spec().size())
            .flatMap(pod -> RefillRequest.namespaces(resource, pod).stream())
            .filter(name -> !allowsRefill(withoutOne, name));
    return Stream.concat(
            DeletedRecords.withoutSpareNode(resource.spec(), resource.names()), withoutRoom)
        .distinct()
        .filter(name -> !all.dataLossOverride().covers(name, Loss.CRASH_DURING_REFILL))
        .toList();
  }

  /**
   * Returns whether every node with this namespace reports a replication factor of at least 2;
   * false if no node has the namespace.
   */
  public static boolean isReplicated(
      List<AerospikeNodeInfo> nodes,
      String namespace,
      Function<ObservedNamespace, Reading<Integer>> factor) {
    List<ObservedNamespace> found =
        nodes.stream()
            .flatMap(node -> node.namespaces().known().stream())
            .flatMap(all -> Stream.ofNullable(all.get(namespace)))
            .toList();
    return !found.isEmpty()
        && found.stream()
            .allMatch(one -> factor.apply(one).map(replicas -> replicas >= 2).is(true));
  }

  private static boolean allowsRefill(SafetyContext context, String namespace) {
    return CapacityFacts.of(context)
        .map(facts -> facts.cluster().allowsRefill(context.targets(), namespace))
        .is(true);
  }
}
