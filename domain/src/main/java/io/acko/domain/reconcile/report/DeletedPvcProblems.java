package io.acko.domain.reconcile.report;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DepartingPods;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ShellWord;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Warns about PVCs that were deleted while their pod is running. Kubernetes keeps such a PVC only
 * as long as the pod exists, so its data is lost at the next pod deletion.
 */
final class DeletedPvcProblems {

  private DeletedPvcProblems() {}

  static List<Problem> of(StatusInput input) {
    ObservedCluster observed = input.inEffect();
    ClusterPvcs pvcs = ClusterPvcs.of(observed);
    List<Pvc> deleted =
        observed.pods().stream()
            .filter(
                pod ->
                    pod.nodeName().isPresent()
                        && !pod.terminating()
                        && !isBeingReplaced(input, pod))
            .flatMap(pod -> pvcs.beingDeleted(pod.name()).stream())
            .toList();
    if (deleted.isEmpty()) {
      return List.of();
    }
    SafetyContext context = input.facts().inEffect();
    boolean coversAllCopies =
        !DepartingPods.haveCopiesElsewhere(
            context, deleted.stream().map(Pvc::pod).distinct().toList());
    return deleted.stream()
        .map(
            pvc ->
                new Problem(
                    Reason.PVC_DELETED,
                    coversAllCopies ? Problem.Severity.CRITICAL : Problem.Severity.WARNING,
                    pvc.object().ref().name(),
                    "PVC %s is being deleted, and its data is lost when pod %s is deleted"
                        .formatted(pvc.object().ref().name(), pvc.pod()),
                    holdsAllCopies(context, pvc)
                        ? retain(observed, pvc)
                        : replace(observed, deleted)))
        .toList();
  }

  /** Returns whether the pod of this PVC alone could hold all copies of a record. */
  private static boolean holdsAllCopies(SafetyContext context, Pvc pvc) {
    return ServerConfig.namespaceNames(context.spec()).stream()
        .anyMatch(name -> context.records().couldHoldAllCopies(List.of(pvc.pod()), name));
  }

  /**
   * Returns whether the operator is replacing the pod. It may then have deleted a local PVC on
   * purpose.
   */
  private static boolean isBeingReplaced(StatusInput input, ObservedPod pod) {
    return input.operatorState().journal().active().stream()
        .anyMatch(entry -> pod.uid().equals(entry.pods().get(pod.name())));
  }

  /** Returns the advice for a cluster in which every record has a second replica. */
  private static Advice replace(ObservedCluster observed, List<Pvc> deleted) {
    ClusterKey key = observed.resource().key();
    String pods =
        deleted.stream().map(pvc -> " --pod " + pvc.pod()).distinct().collect(Collectors.joining());
    return Advice.of(
        "delete no pod, but let the operator fill new PVCs from the other replicas, one at a time",
        "acko restart %s -n %s%s".formatted(key.name(), key.namespace(), pods));
  }

  /** Returns the advice for a cluster in which the PVC may hold the only copy of some records. */
  private static Advice retain(ObservedCluster observed, Pvc pvc) {
    if (pvc.isErasedWhenNew(observed) || pvc.volumeName().isEmpty()) {
      return Advice.of("keep the pod running, and take a backup")
          .or(
              new LastResort(
                  "after the backup, delete the pod " + pvc.pod() + " and restore the backup",
                  "the writes since the backup are lost, and " + LastResort.DELETES_RETURN));
    }
    // Clearing the UID in claimRef reserves the volume for the next PVC of the same name.
    String patch =
        "kubectl patch pv %s -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\",\"claimRef\":{\"uid\":null}}}'"
            .formatted(ShellWord.of(pvc.volumeName().orElseThrow()));
    return Advice.of("take a backup, and then reserve the volume for the next PVC", patch)
        .or(
            new LastResort(
                "after that patch, delete the pod",
                "kubectl delete pod %s -n %s"
                    .formatted(pvc.pod(), observed.resource().key().namespace()),
                "the pod's records are unavailable while it restarts, and lost if the patch was not applied; "
                    + LastResort.DELETES_RETURN));
  }
}
