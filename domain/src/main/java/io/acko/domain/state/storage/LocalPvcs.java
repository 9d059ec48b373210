package io.acko.domain.state.storage;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.WriteStep;
import java.util.Collection;
import java.util.List;

/**
 * Implements {@code deleteLocalStorageOnRestart}: local PVCs are deleted in a planned restart, so
 * that the new pod can run on a different Kubernetes node.
 */
public final class LocalPvcs {
  private static final String WHY = "its pod is restarting and deleteLocalStorageOnRestart is true";

  private LocalPvcs() {}

  /** Returns the steps that delete the pods' PVCs of the listed storage classes. */
  public static List<WriteStep> release(ObservedCluster observed, Collection<String> pods) {
    return of(observed, pods).stream()
        .<WriteStep>map(pvc -> WriteStep.Delete.of(pvc.object(), WHY))
        .toList();
  }

  /** Returns the pods' PVCs that the user allows to be deleted. */
  static List<Pvc> of(ObservedCluster observed, Collection<String> pods) {
    List<String> classes = observed.spec().storage().classesDeletedOnRestart();
    return classes.isEmpty()
        ? List.of()
        : ClusterPvcs.of(observed).all().stream()
            .filter(pvc -> pods.contains(pvc.pod()))
            .filter(pvc -> pvc.isMarkedBy(observed.resource().uid()))
            .filter(pvc -> !pvc.object().terminating())
            .filter(pvc -> classes.contains(pvc.storageClass()))
            .toList();
  }
}
