package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.records.ServerFate;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ConfigUpdate;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedMembers;
import io.acko.domain.status.RecordedServer;
import io.acko.domain.status.StableClusterSnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Postpones lowering a replication factor (ADR 0024).
 *
 * <p>One edit can lower the factor to 1 and also restart or remove pods. The operator then keeps
 * the present factor until those pods have been restarted or removed, because stopping a pod loses
 * nothing while there is a second replica.
 *
 * <p>The operator also keeps the factor if as many pods have left as the new factor has replicas.
 * It could not tell afterwards whether these pods had left with all replicas of a record. A factor
 * above 1 waits only if these pods are back, because the other nodes may otherwise need the room.
 */
public final class DeferredFactors {
  private DeferredFactors() {}

  /** Returns the factors that the nodes should run now. */
  public static ReplicationFactors inEffect(SafetyContext context) {
    SortedMap<String, Integer> factors =
        new TreeMap<>(ReplicationFactors.of(context.spec()).byNamespace());
    factors.putAll(of(context));
    return new ReplicationFactors(factors);
  }

  /** Returns the namespaces that keep their present factor for now, each with that factor. */
  public static SortedMap<String, Integer> of(SafetyContext context) {
    SortedMap<String, Integer> kept = new TreeMap<>();
    List<String> awaited = awaitedPods(context);
    boolean areBack = awaited.stream().allMatch(context::isServing);
    for (var desired : ReplicationFactors.of(context.spec()).byNamespace().entrySet()) {
      String name = desired.getKey();
      // A cache gets the lower factor at once, because the change may need the room of the second
      // replicas. That is not done if the spec has one pod, because a single pod gains no room from
      // it. A consent does not end the wait, because no message offers to give up these replicas.
      boolean isExpendable =
          context.spec().size() > 1 && context.spec().lifecycle().cacheNamespaces().contains(name);
      int factor = desired.getValue();
      boolean mayWait = !isExpendable && (factor == 1 || (areBack && awaited.size() >= factor));
      int present = mayWait ? presentFactor(context, name) : factor;
      if (present > factor) {
        kept.put(name, present);
      }
    }
    return kept.isEmpty() || hasPodsToStop(context) || !awaited.isEmpty()
        ? kept
        : Collections.emptySortedMap();
  }

  /**
   * Returns the pods that have left since the cluster was stable. None are awaited if a node is
   * full, because the lower factor gives it room.
   */
  public static List<String> awaitedPods(SafetyContext context) {
    return FullNodes.of(context).isEmpty() ? stoppedSinceStable(context) : List.of();
  }

  /**
   * Returns the members of the last stable cluster whose servers have stopped since. A new stable
   * state counts only once it is in the status, because that write can fail.
   */
  private static List<String> stoppedSinceStable(SafetyContext context) {
    ObservedCluster observed = context.observed();
    Optional<StableClusterSnapshot> stable = observed.storedState().disruption().lastStable();
    List<String> stopped = new ArrayList<>();
    for (String pod : stable.map(one -> one.pods().keySet()).orElse(Set.of())) {
      RecordedServer server = stable.flatMap(one -> one.server(pod)).orElseThrow();
      if (ServerFate.of(observed, context.operatorState(), pod, server).hasStopped()) {
        stopped.add(pod);
      }
    }
    return stopped;
  }

  /**
   * Returns the present replication factor of a namespace. If the nodes and ConfigMaps disagree,
   * the lowest factor is used, so that the operator finishes a reduction that has begun.
   */
  private static int presentFactor(SafetyContext context, String name) {
    ObservedCluster observed = context.observed();
    List<Integer> factors = new ArrayList<>();
    for (AerospikeEndpoint server : observed.servers()) {
      observed
          .node(server.pod())
          .flatMap(ReplicationFactors::of)
          .known()
          .map(running -> running.byNamespace().get(name))
          .ifPresent(factors::add);
    }
    if (factors.contains(1)) {
      return 1;
    }
    for (RackStatefulSet set : context.topology().statefulSets()) {
      observed
          .object(observed.names().configMap(set.id()))
          .map(file -> ReplicationFactors.inFile(file.body().map("data")).byNamespace().get(name))
          .ifPresent(factors::add);
    }
    if (!factors.isEmpty()) {
      return Collections.min(factors);
    }
    return observed
        .resource()
        .appliedSpec()
        .map(applied -> ReplicationFactors.of(applied).byNamespace().get(name))
        .orElse(1);
  }

  private static boolean hasPodsToStop(SafetyContext context) {
    RackTopology topology = context.topology();
    boolean isRestarting = context.operatorState().journal().current().isPresent();
    // A removal lasts until the other nodes have copied the records of the pod.
    boolean hasLeavingPod =
        context.operatorState().journal().scaleDown().isPresent()
            || context.observed().pods().stream()
                .anyMatch(pod -> !topology.pods().contains(pod.name()));
    // The pods of a deleted StatefulSet return first, and may then have to stop again.
    return isRestarting
        || !RemovedMembers.of(context.observed()).isEmpty()
        || hasLeavingPod
        || topology.statefulSets().stream()
            .anyMatch(
                set ->
                    set.retainedReplicas() > set.target() || needsRestart(context.observed(), set));
  }

  /**
   * Returns whether a pod of the rack must restart. Pods are compared with the spec, because the
   * StatefulSet may not have been updated yet.
   */
  private static boolean needsRestart(ObservedCluster observed, RackStatefulSet set) {
    if (set.rack().isEmpty()) {
      return false;
    }
    Rack rack = set.rack().get();
    DesiredRevision desired = DesiredRevision.of(observed.resource(), rack, set.object());
    List<ObservedPod> outdated =
        observed.pods().stream()
            .filter(pod -> pod.rack() == rack.id() && desired.restartReason(pod).isPresent())
            .toList();
    Map<String, ConfigUpdate> updates =
        ConfigUpdate.of(observed.resource(), observed.spec(), rack, outdated);
    for (ObservedPod pod : outdated) {
      ConfigUpdate update = updates.get(pod.name());
      boolean isReconfigurable = pod.isServerReady() && desired.hasPodSpecOf(pod);
      if (!isReconfigurable || update == null || !update.avoidsRestart()) {
        return true;
      }
    }
    return false;
  }
}
