package io.acko.domain.state.topology;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.status.RestartReason;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How the pods stand against what they are to be.
 *
 * @param superseded pods that the user wants otherwise, with the reason
 * @param pending pods as wanted that an older recipe made; the next restart takes it up
 * @param unsettled StatefulSets whose controller has not taken note of what they were told, so that
 *     nobody knows of what a pod would be made
 */
public record PodRevisions(
    SortedMap<String, RestartReason> superseded, List<String> pending, List<String> unsettled) {

  public PodRevisions {
    superseded = ImmutableSortedMap.copyOf(superseded);
    pending = List.copyOf(pending);
    unsettled = List.copyOf(unsettled);
  }

  public static PodRevisions of(ObservedCluster observed) {
    RackTopology formation = RackTopology.of(observed);
    SortedMap<String, RestartReason> superseded = new TreeMap<>();
    List<String> pending = new ArrayList<>();
    for (ObservedPod pod : observed.pods()) {
      formation
          .setOf(pod.name())
          .map(set -> wanted(observed, set, pod))
          .ifPresent(
              revision -> {
                revision.supersedes(pod).ifPresent(why -> superseded.put(pod.name(), why));
                if (revision.isNewerRecipeOf(pod)) {
                  pending.add(pod.name());
                }
              });
    }
    return new PodRevisions(
        superseded,
        pending,
        formation.sets().stream()
            .filter(set -> !set.isSettled())
            .map(RackStatefulSet::name)
            .toList());
  }

  /**
   * While a set and its file are of different wishes every pod that is made has a file that is not
   * its own. To restart it for that would never end.
   */
  private static DesiredRevision wanted(
      ObservedCluster observed, RackStatefulSet set, ObservedPod pod) {
    DesiredRevision wanted = DesiredRevision.of(set.object());
    return observed
        .object(observed.resource().names().configMap(set.id()))
        .map(file -> ConfigHash.in(file.body().map("data")))
        .map(file -> ConfigHash.of(wanted.configHash(), file))
        .filter(pod.revision().configHash()::equals)
        .map(wanted::withConfigHash)
        .orElse(wanted);
  }

  /** Whether a pod is as the user wants it, as far as can be told. */
  public boolean isCurrent(String pod) {
    return !superseded.containsKey(pod);
  }
}
