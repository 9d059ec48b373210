package io.acko.domain.disruption.tracking;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.HibernationProgress;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.Disruption.Stage;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Journal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Determines whether the disruptions in the journal have really started.
 *
 * <p>Before the operator stops a pod, it records that intent in the journal, a list in the status.
 * The request can then fail or be delayed, so progress is read from the observed pods and
 * StatefulSets.
 *
 * <p>A delayed request could still stop a pod after the operator has cancelled the disruption. The
 * operator therefore changes the resourceVersion of the pod or StatefulSet, so that the API server
 * rejects that request. This write is called a fence. A cancelled disruption stays in the journal
 * until it is fenced.
 */
public final class DisruptionProgress {
  private DisruptionProgress() {}

  /** Returns the journal with the stage that the observation shows for each pod. */
  static Journal update(Journal journal, ObservedCluster observed) {
    List<Disruption> entries =
        journal.entries().stream().flatMap(entry -> update(entry, observed)).toList();
    // Only the last stop of each pod is kept, so that repeated repairs do not grow the status.
    Set<String> stoppedLater = new TreeSet<>();
    List<Disruption> kept = new ArrayList<>();
    for (Disruption entry : entries.reversed()) {
      if (entry.stage() != Stage.STARTED) {
        kept.add(entry);
      } else if (entry.isScaleDown()) {
        if (kept.stream().noneMatch(entry::hasSameTargetAs)) {
          kept.add(entry);
        }
        stoppedLater.addAll(entry.pods().keySet());
      } else if (!HibernationProgress.hasStarted(observed)) {
        entry.limitedTo(pod -> !stoppedLater.contains(pod)).ifPresent(kept::add);
        stoppedLater.addAll(entry.pods().keySet());
      }
    }
    return new Journal(kept.reversed());
  }

  /**
   * Returns the entry with its observed stage. If only some pods of a batch have stopped, the entry
   * is split, so that the other pods can be fenced. If an entry had started but no longer looks
   * started, it is cancelled and fenced. Either of the two observations may have come from a
   * lagging API server.
   */
  private static Stream<Disruption> update(Disruption entry, ObservedCluster observed) {
    Disruption unstarted =
        entry.stage() == Stage.STARTED ? entry.withStage(Stage.CANCELLED) : entry;
    if (!hasStarted(entry, observed)) {
      return Stream.of(unstarted);
    }
    Disruption started = entry.started();
    Predicate<String> remains =
        pod -> remainingTargets(entry, observed).contains(new ObjectRef(ObjectKind.POD, pod));
    return entry.isScaleDown()
        ? Stream.of(started)
        : Stream.concat(
            started.limitedTo(remains.negate()).stream(), unstarted.limitedTo(remains).stream());
  }

  /**
   * Cancels the recorded disruption. A cancelled entry stays in the journal only if it needs a
   * fence.
   */
  public static Journal cancelRecorded(Journal journal, ObservedCluster observed) {
    return journal
        .withRecordedCancelled()
        .without(
            entry ->
                entry.stage() == Stage.CANCELLED && remainingTargets(entry, observed).isEmpty());
  }

  /**
   * Returns whether a pod of the disruption is gone or terminating, regardless of who deleted it.
   */
  public static boolean hasStarted(Disruption disruption, ObservedCluster observed) {
    return switch (disruption.type()) {
      case DisruptionType.ScaleDown(String set, int replicas, var _) ->
          RackTopology.of(observed).isScaledBelow(set, replicas);
      case DisruptionType.Hibernation _ ->
          false; // Once it starts, the hibernation state replaces this record.
      case DisruptionType.Restart _, DisruptionType.Repair _ ->
          !disruption.pods().entrySet().stream()
              .allMatch(pod -> isUntouched(disruption, observed, pod.getKey(), pod.getValue()));
    };
  }

  /**
   * Returns the pods that the disruption still has to delete, or the StatefulSets that it still has
   * to scale down.
   */
  public static List<ObjectRef> remainingTargets(Disruption disruption, ObservedCluster observed) {
    return switch (disruption.type()) {
      case DisruptionType.ScaleDown(String set, var _, var _) ->
          hasStarted(disruption, observed)
              ? List.of()
              : List.of(new ObjectRef(ObjectKind.STATEFUL_SET, set));
      case DisruptionType.Hibernation _ ->
          RackTopology.of(observed).statefulSets().stream()
              .filter(set -> set.replicas() > 0)
              .map(set -> set.object().ref())
              .toList();
      case DisruptionType.Restart _, DisruptionType.Repair _ ->
          disruption.pods().entrySet().stream()
              .filter(pod -> isUntouched(disruption, observed, pod.getKey(), pod.getValue()))
              .map(pod -> new ObjectRef(ObjectKind.POD, pod.getKey()))
              .toList();
    };
  }

  /**
   * Returns whether the pod still exists and its deletion has not begun. For a pod on a lost
   * Kubernetes node, only a forced deletion counts, because that pod stays terminating until then.
   */
  private static boolean isUntouched(
      Disruption disruption, ObservedCluster observed, String name, Uid uid) {
    return observed.pods().stream()
        .anyMatch(
            pod ->
                pod.name().equals(name)
                    && pod.uid().equals(uid)
                    && !(disruption.type().replacesLostPod()
                        ? pod.forceDeleted()
                        : pod.terminating()));
  }
}
