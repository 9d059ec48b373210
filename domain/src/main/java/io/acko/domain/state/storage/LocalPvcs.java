package io.acko.domain.state.storage;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import java.util.Collection;
import java.util.List;

/**
 * Claims of local storage that go with pods that are restarted on purpose, so that the next ones
 * may come up on other nodes.
 */
public final class LocalPvcs {
  private static final String WHY =
      "its pod is restarted and may move, as deleteLocalStorageOnRestart says";

  private LocalPvcs() {}

  /** The deletion of those of some pods: none of a class that the user did not list. */
  public static List<Step> release(ObservedCluster observed, Collection<String> pods) {
    return of(observed, pods).stream().map(claim -> remove(claim, WHY)).toList();
  }

  /** Those of some pods that the user lets go. */
  static List<Pvc> of(ObservedCluster observed, Collection<String> pods) {
    List<String> classes = observed.resource().spec().storage().releasedOnRestart();
    return classes.isEmpty()
        ? List.of()
        : ClusterPvcs.of(observed).all().stream()
            .filter(claim -> pods.contains(claim.pod()))
            .filter(claim -> claim.isMarkedBy(observed.resource().uid()))
            .filter(claim -> !claim.object().terminating())
            .filter(claim -> classes.contains(claim.storageClass()))
            .toList();
  }

  static Step remove(Pvc claim, String why) {
    ObservedObject object = claim.object();
    return new Step.Delete(
        object.ref(), new WritePrecondition(object.uid(), object.version()), why);
  }
}
