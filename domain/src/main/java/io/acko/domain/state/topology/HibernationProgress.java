package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.PersistedOperatorState;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * Determines how far a hibernation has progressed. Hibernation stops all pods of a cluster and
 * keeps their PVCs.
 *
 * <p>The safety checks run before the first pod stops. After that, the cluster serves no clients
 * and cannot be stable, so the remaining pods stop without further checks. A pod that was created
 * since then belongs to a resume, and stopping it needs the full checks again.
 */
public final class HibernationProgress {
  private HibernationProgress() {}

  public static boolean hasStarted(ObservedCluster observed) {
    RackTopology topology = RackTopology.of(observed);
    return observed.resource().lifecycle().isHibernated()
        && (topology.pods().isEmpty()
            || (anyStopped(topology) && areRemainingPodsRecorded(observed)));
  }

  /**
   * Returns whether hibernation must wait because the pods do not yet run the spec. All pods resume
   * with the same spec, so they must all run that spec when they stop.
   */
  public static boolean awaitsRollout(ObservedCluster observed, PersistedOperatorState state) {
    RackTopology topology = RackTopology.of(observed);
    boolean hasRacksOfSpec =
        observed.spec().racks().stream().allMatch(rack -> topology.forRack(rack.id()).isPresent())
            && topology.statefulSets().stream()
                .allMatch(
                    set ->
                        set.rack().isPresent()
                            && set.replicas() == set.target()
                            && set.hasTemplateOf(observed.resource()));
    return !hasRacksOfSpec
        || !PodRevisionComparison.of(observed).outdated().isEmpty()
        || state.journal().scaleDown().isPresent()
        || state.operation().filter(OperationState::isInProgress).isPresent();
  }

  private static boolean anyStopped(RackTopology topology) {
    return topology.statefulSets().stream()
        .anyMatch(set -> set.replicas() < set.retainedReplicas());
  }

  /** Returns whether all remaining pods are the ones recorded when hibernation started. */
  private static boolean areRemainingPodsRecorded(ObservedCluster observed) {
    SortedMap<String, Uid> recorded =
        observed
            .storedState()
            .hibernation()
            .map(HibernationState::memberPods)
            .orElse(Collections.emptySortedMap());
    return RackTopology.of(observed).pods().stream()
        .allMatch(
            name ->
                observed.pod(name).filter(pod -> pod.uid().equals(recorded.get(name))).isPresent());
  }

  /** Returns the hibernated pods that are not ready yet. */
  public static List<String> missing(ObservedCluster observed, HibernationState hibernation) {
    return hibernation.memberPods().keySet().stream()
        .filter(pod -> observed.pod(pod).filter(ObservedPod::isServerReady).isEmpty())
        .toList();
  }

  /**
   * Returns the {@link #missing} pods that keep the others from forming a cluster. While one pod is
   * down, the other servers are not ready either. They have loaded their records, however, and only
   * wait for that pod.
   */
  public static List<String> awaited(ObservedCluster observed, HibernationState hibernation) {
    return missing(observed, hibernation).stream()
        .filter(
            pod ->
                !WaitingServers.respondsOrWaits(observed, pod)
                    || observed.pod(pod).filter(ObservedPod::isFailing).isPresent())
        .toList();
  }
}
