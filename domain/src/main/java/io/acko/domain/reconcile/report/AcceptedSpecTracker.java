package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.RevertedStorage;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedMembers;
import io.acko.domain.status.ClusterStatus;
import java.util.Collection;
import java.util.List;

/**
 * Determines {@link Milestones#acceptedSpecFails}. The evidence disappears with the StatefulSet and
 * its pods, which is exactly when the answer is needed, so the status keeps it.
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
    boolean hasEvidence =
        !input.changedObjects()
            && !accepted.servers().isEmpty()
            && RemovedMembers.of(applied).isEmpty();
    if (!hasEvidence) {
      return before.milestones().acceptedSpecFails();
    }
    return (isUnwritten(accepted, applied) || failsOnPod(accepted, applied))
        && RevertedStorage.find(applied, input.operatorState().disruption()).findAny().isEmpty();
  }

  /**
   * A server that has served with another spec may have changed its files in a way that the applied
   * spec cannot read, for example with a newer version. That also holds if it has crashed since.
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
        .allMatch(pod -> PodFailures.hasRevision(pod, applied.spec(), applied.names()));
  }

  /** The API server rejects the new pod template, or the operator is still holding it back. */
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
