package io.acko.domain.policy.resize;

import io.acko.domain.disruption.facts.ReplacementLoss;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.observation.ContainerSize;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ResizeNote;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.RestartReason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An edit that changes the pod spec hash of a pod, but at most its CPU and memory.
 *
 * @param podSpecHash the hash of the edited spec
 * @param sizes the amounts that the pod needs, by container; empty if the edit changes nothing
 * @param obstacle why the pod has to restart all the same
 */
public record InPlaceChange(
    ObservedPod pod,
    String podSpecHash,
    Map<String, ContainerSize> sizes,
    Optional<String> obstacle) {
  public InPlaceChange {
    sizes = ImmutableSortedMap.copyOf(new TreeMap<>(sizes));
  }

  /**
   * Returns the changes of the outdated pods whose StatefulSet has the spec, and whose
   * configuration needs no restart. They are in the order of a rolling restart.
   */
  public static List<InPlaceChange> pending(SafetyContext context) {
    if (context.revisions().outdated().isEmpty()) {
      return List.of();
    }
    ObservedCluster observed = context.observed();
    return context.topology().statefulSets().stream()
        .filter(set -> set.hasTemplateOf(observed.resource()))
        .flatMap(set -> set.pods().reversed().stream())
        .filter(name -> context.revisions().outdated().get(name) == RestartReason.POD_SPEC_CHANGED)
        .flatMap(name -> observed.pod(name).stream())
        .flatMap(pod -> of(observed, pod, context.now()).stream())
        .filter(change -> !change.isQuickerToReplace(context))
        .toList();
  }

  /** Returns the outdated pods that get the edit while they run. */
  public static List<String> podsWithoutRestart(SafetyContext context) {
    return pending(context).stream()
        .filter(InPlaceChange::avoidsRestart)
        .map(change -> change.pod().name())
        .toList();
  }

  /**
   * Compares a pod with the spec. The result is empty if the pod has that pod spec already, if more
   * than its size differs, or if nothing shows what differs.
   */
  public static Optional<InPlaceChange> of(ObservedCluster observed, ObservedPod pod, Instant now) {
    return observed
        .spec()
        .rack(pod.rack())
        .filter(_ -> !pod.terminating() && pod.nodeName().isPresent())
        // A webhook that has removed the hash would also remove the one that the operator records.
        .filter(_ -> !pod.revision().podSpecHash().isEmpty())
        .flatMap(
            rack ->
                RackTopology.of(observed)
                    .forRack(rack.id())
                    .flatMap(set -> new PodSpecComparison(observed, set, rack, pod).change(now)));
  }

  public boolean avoidsRestart() {
    return obstacle.isEmpty();
  }

  /** Returns whether the pod runs as a new pod would, so that only its hash is outdated. */
  public boolean isInEffect() {
    return avoidsRestart() && (sizes.isEmpty() || pod.size().runsWith(sizes));
  }

  /** Returns the pod's note, unless it belongs to an earlier edit. */
  public Optional<ResizeNote> note() {
    return pod.size().note().filter(note -> note.podSpecHash().equals(podSpecHash));
  }

  /** Names the new amounts, and their container unless that is the server's. */
  public String describe() {
    return sizes.entrySet().stream()
        .map(
            one ->
                one.getValue().text()
                    + (one.getKey().equals(ObjectNames.SERVER_CONTAINER)
                        ? ""
                        : " for " + one.getKey()))
        .collect(Collectors.joining(", "));
  }

  InPlaceChange withObstacle(Optional<String> other) {
    return new InPlaceChange(pod, podSpecHash, sizes, other);
  }

  /**
   * The kubelet delays the next start of a server that keeps being killed by up to five minutes,
   * and a new pod starts at once. While such a server runs, a resize can save its present start.
   */
  private boolean isQuickerToReplace(SafetyContext context) {
    return pod.server().isKnownToBeDown()
        && !isInEffect()
        && note().isEmpty()
        && ReplacementLoss.of(context, pod.name()).isEmpty();
  }
}
