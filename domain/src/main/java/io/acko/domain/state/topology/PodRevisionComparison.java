package io.acko.domain.state.topology;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.RestartReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares the pods with their desired revision.
 *
 * @param outdated the outdated pods, with the reason
 * @param pending up-to-date pods that get a newer operator's pod template at their next restart
 * @param unobserved StatefulSets whose controller has not observed their latest generation, so that
 *     the revision of a new pod is unknown
 */
public record PodRevisionComparison(
    SortedMap<String, RestartReason> outdated, List<String> pending, List<String> unobserved) {

  public PodRevisionComparison {
    outdated = ImmutableSortedMap.copyOf(outdated);
    pending = List.copyOf(pending);
    unobserved = List.copyOf(unobserved);
  }

  public static PodRevisionComparison of(ObservedCluster observed) {
    RackTopology topology = RackTopology.of(observed);
    SortedMap<String, RestartReason> superseded = new TreeMap<>();
    List<String> pending = new ArrayList<>();
    for (RackStatefulSet set : topology.statefulSets()) {
      DesiredRevision desired = DesiredRevision.of(set.object());
      for (ObservedPod pod : observed.pods()) {
        if (set.pods().contains(pod.name())) {
          DesiredRevision revision = expected(observed, set, desired, pod);
          if (!revision.hasPodSpecOf(pod)
              && !revision.image().equals(pod.revision().image())
              && hasImageOfSpec(observed.resource(), desired, pod)) {
            // Admission has rewritten the image, so it is not the reason for the restart.
            revision = revision.withImage(pod.revision().image());
          }
          revision.restartReason(pod).ifPresent(why -> superseded.put(pod.name(), why));
          if (revision.hasNewerTemplateThan(pod) && refills(set) == pod.refill().isPresent()) {
            pending.add(pod.name());
          }
        }
      }
    }
    Collections.sort(pending);
    return new PodRevisionComparison(
        superseded,
        pending,
        topology.statefulSets().stream()
            .filter(set -> !set.isObserved())
            .map(RackStatefulSet::name)
            .toList());
  }

  /**
   * Returns the revision to compare the pod with, which is normally {@code desired}.
   *
   * <p>The StatefulSet and the ConfigMap can have different configuration hashes. Every new pod
   * then gets a combination of both hashes, looks outdated, and would be restarted endlessly. If
   * the pod has exactly that combination, the returned revision therefore has it too.
   */
  private static DesiredRevision expected(
      ObservedCluster observed, RackStatefulSet set, DesiredRevision desired, ObservedPod pod) {
    if (pod.revision().configHash().equals(desired.configHash())) {
      return desired;
    }
    return observed
        .object(observed.names().configMap(set.id()))
        .map(file -> ConfigHash.in(file.body().map("data")))
        .map(file -> ConfigHash.of(desired.configHash(), file))
        .filter(pod.revision().configHash()::equals)
        .map(desired::withConfigHash)
        .orElse(desired);
  }

  /**
   * Returns whether the pod template has the init container that empties storage for a refill. That
   * container changes the template, which must not be mistaken for an upgrade of the operator.
   */
  private static boolean refills(RackStatefulSet set) {
    return set.object()
        .body()
        .objects("spec", "template", "spec", "initContainers")
        .anyMatch(one -> one.has("name", ObjectNames.REFILL_CONTAINER));
  }

  private static boolean hasImageOfSpec(
      ClusterResource resource, DesiredRevision desired, ObservedPod pod) {
    return desired.requestedImage(resource, pod).equals(resource.spec().image());
  }

  /** Returns whether the pod is not known to be outdated. */
  public boolean isCurrent(String pod) {
    return !outdated.containsKey(pod);
  }
}
