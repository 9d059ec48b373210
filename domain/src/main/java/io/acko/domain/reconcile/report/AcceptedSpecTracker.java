package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.facts.DepartingPods;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.RevertedStorage;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedMembers;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.Milestones;
import java.util.Collection;
import java.util.List;

/**
 * Decides whether the spec that is being rolled out (the accepted spec) is known not to work. If
 * the accepted spec does not work, the operator restores a deleted StatefulSet from the last fully
 * applied spec instead.
 *
 * <p>Deleting a StatefulSet also removes its failing pods, which showed that the spec does not
 * work. The answer is therefore computed in advance and stored as {@link
 * Milestones#acceptedSpecFails}.
 */
final class AcceptedSpecTracker {
  private AcceptedSpecTracker() {}

  static boolean fails(StatusInput input, boolean completed) {
    ClusterStatus before = input.before();
    boolean acceptsAnother = input.specAccepted() && !input.observed().resource().isSpecAccepted();
    if (completed
        || acceptsAnother
        || before.acceptedSpec().isEmpty()
        || before.appliedSpec().isEmpty()) {
      return false;
    }
    ObservedCluster accepted = input.observed().withLastValidSpec();
    ObservedCluster applied =
        accepted.withResource(accepted.resource().withSpec(before.appliedSpec().get()));
    if (!allServeWith(applied)) {
      return false;
    }
    // Keep the stored answer if this observation cannot show a failure: it is outdated by a write,
    // has no servers, or lacks pods because a StatefulSet was deleted or scaled down.
    boolean hasEvidence =
        !input.changedObjects()
            && !accepted.servers().isEmpty()
            && RemovedMembers.of(applied).isEmpty();
    if (!hasEvidence) {
      return before.milestones().acceptedSpecFails();
    }
    boolean isRejected =
        input
            .operatorState()
            .dynamicConfig()
            .filter(DynamicConfigRollout::isRolledBack)
            .isPresent();
    // The last condition prevents a return to the applied spec if that would truncate or drop data
    // files that now hold records.
    return (isRejected || isUnwritten(accepted, applied) || failsOnPod(accepted, applied))
        && RevertedStorage.find(
                applied, DepartingPods.mayHoldOnlyCopy(input.facts().ofCurrentSpec()))
            .findAny()
            .isEmpty();
  }

  /**
   * Returns whether all servers that serve, or were members, have the applied spec. Only then is it
   * safe to return to that spec. A server with a newer version, for example, may have written files
   * that the older version cannot read.
   */
  private static boolean allServeWith(ObservedCluster applied) {
    Collection<Uid> members =
        applied
            .storedState()
            .disruption()
            .lastStable()
            .map(stable -> stable.pods().values())
            .orElse(List.of());
    return applied.pods().stream()
        .filter(pod -> pod.server().isServing() || members.contains(pod.uid()))
        .allMatch(
            pod ->
                PodFailures.hasRevision(pod, applied.spec(), applied.names())
                    || isAdoptedWith(applied, pod));
  }

  /**
   * A pod of the Go operator has that operator's hash, which its StatefulSet records as an alias.
   */
  private static boolean isAdoptedWith(ObservedCluster applied, ObservedPod pod) {
    return RackTopology.of(applied)
        .forRack(pod.rack())
        .flatMap(
            set ->
                set.rack().map(rack -> DesiredRevision.of(applied.resource(), rack, set.object())))
        .filter(revision -> revision.restartReason(pod).isEmpty())
        .isPresent();
  }

  /**
   * Returns whether a StatefulSet still lacks the new pod template, because the API server rejects
   * it or the operator is waiting.
   */
  private static boolean isUnwritten(ObservedCluster accepted, ObservedCluster applied) {
    return RackTopology.of(accepted).statefulSets().stream()
        .anyMatch(
            set ->
                !set.hasTemplateOf(accepted.resource()) && set.hasTemplateOf(applied.resource()));
  }

  private static boolean failsOnPod(ObservedCluster accepted, ObservedCluster applied) {
    return accepted.pods().stream()
        .filter(pod -> !pod.isServerReady() && pod.containers().problem().isPresent())
        .anyMatch(
            pod ->
                PodFailures.hasRevision(pod, accepted.spec(), accepted.names())
                    && !PodFailures.hasRevision(pod, applied.spec(), applied.names()));
  }
}
