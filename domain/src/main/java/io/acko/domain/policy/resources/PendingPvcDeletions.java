package io.acko.domain.policy.resources;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Step;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.LocalPvcs;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.PendingDisruption;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * Claims of local storage that were to go with a pod that is restarted on purpose, and are still
 * there while it is on its way out, as after a crash.
 *
 * <p>The restart was approved as the loss of a copy, since what is kept in memory is lost with any.
 * The claims go only once the pod is on its way, and while all others serve: whatever else ends a
 * pod, such as a drain or a broken server, keeps them (B020).
 */
final class PendingPvcDeletions {
  private PendingPvcDeletions() {}

  static List<Step> of(ReconcileContext situation) {
    SortedMap<String, Uid> restarted = restarted(situation);
    List<String> leaving =
        situation.observed().pods().stream()
            .filter(ObservedPod::terminating)
            .filter(pod -> pod.uid().equals(restarted.get(pod.name())))
            .map(ObservedPod::name)
            .toList();
    return leaving.isEmpty() || !othersServe(situation, restarted)
        ? List.of()
        : LocalPvcs.release(situation.observed(), leaving);
  }

  private static SortedMap<String, Uid> restarted(ReconcileContext situation) {
    return situation
        .ledger()
        .disruption()
        .current()
        .filter(one -> one.type() instanceof DisruptionType.Restart)
        .map(PendingDisruption::pods)
        .orElse(Collections.emptySortedMap());
  }

  private static boolean othersServe(ReconcileContext situation, SortedMap<String, Uid> restarted) {
    return RackTopology.of(situation.observed()).pods().stream()
        .filter(name -> !restarted.containsKey(name))
        .allMatch(
            name -> situation.observed().pod(name).filter(ObservedPod::isServerReady).isPresent());
  }
}
