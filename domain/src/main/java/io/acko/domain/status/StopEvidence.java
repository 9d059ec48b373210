package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the operator remembers about the pods of a {@link StableClusterSnapshot}, so that it can
 * still tell how a server has stopped when its pod no longer exists.
 *
 * @param failed the pods whose server has crashed, or was last seen on a lost Kubernetes node
 * @param nodes the Kubernetes node of each pod, by pod name. An entry is dropped once the operator
 *     has seen the pod leave, because a later failure of that node does not concern the server
 */
public record StopEvidence(List<String> failed, SortedMap<String, String> nodes) {
  /** Nothing is recorded. */
  public static final StopEvidence NONE = new StopEvidence(List.of(), new TreeMap<>());

  public StopEvidence {
    failed = List.copyOf(failed);
    nodes = ImmutableSortedMap.copyOf(nodes);
  }

  /** Returns the recorded Kubernetes node of a pod. */
  public Optional<String> nodeOf(String pod) {
    return Optional.ofNullable(nodes.get(pod));
  }
}
