package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.failure.Obstacle;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides whether the replacement of a broken pod would give up the only current copy of a record.
 *
 * <p>A pod that crashes still has its data files, and reads them when its container starts again.
 * Its successor may not read them, for example because the user has renamed the file. The
 * replacement then waits unless the history shows that other pods have these records.
 */
public final class ReplacementLoss {
  private ReplacementLoss() {}

  /**
   * Returns the message that describes the loss and the way out; empty if the replacement loses no
   * last copy, or if the user has accepted that.
   */
  public static Optional<Obstacle> of(SafetyContext cluster, String pod) {
    // The records of a lost volume are out of reach, whether or not the pod is replaced.
    if (cluster.neverFormed()
        || cluster.facts(pod).data() == PodFacts.Data.NONE
        || cluster.hasLostVolume(pod)) {
      return Optional.empty();
    }
    SafetyContext context = withoutSilentHolders(cluster, pod);
    SuccessorStorage storage = new SuccessorStorage(context, pod);
    SortedMap<String, String> risks = new TreeMap<>();
    for (String name : storage.namespaces()) {
      storage
          .lossOfFiles(name)
          .filter(_ -> mayHaveOnlyCopy(context, pod, name))
          .filter(cause -> !isAcceptedWithEdit(context, name, cause))
          .ifPresent(cause -> risks.put(name, message(pod, name, cause)));
    }
    return context.dataLossOverride().failures(risks, name -> loss(context, name)).stream()
        .findFirst();
  }

  /** A holder that does not respond may have stopped too, so its copies do not count. */
  private static SafetyContext withoutSilentHolders(SafetyContext cluster, String pod) {
    Stream<String> silent =
        cluster.records().holders().stream()
            .filter(holder -> cluster.node(holder).known().isEmpty());
    List<String> away = Stream.concat(Stream.of(pod), silent).distinct().toList();
    return cluster.with(new Effect(away, Effect.Stops.UNREADY_POD, Effect.Returns.AS_SPECIFIED));
  }

  private static boolean mayHaveOnlyCopy(SafetyContext context, String pod, String namespace) {
    // A node without free blocks rejects its replica of a write that the client sees succeed.
    boolean othersLackWrites =
        context
            .operatorState()
            .disruption()
            .outOfBlocks()
            .getOrDefault(namespace, List.of())
            .stream()
            .anyMatch(full -> !context.uids(List.of(pod)).containsValue(full));
    return othersLackWrites || !new DepartingPods(context, namespace).othersHaveCopies().is(true);
  }

  /**
   * With one replica, the user had to accept the loss of all records before the edit was applied.
   */
  private static boolean isAcceptedWithEdit(
      SafetyContext context, String namespace, SuccessorStorage.Cause cause) {
    return cause.edit().isPresent()
        && new DepartingPods(context, namespace).stableReplicas().equals(Optional.of(1))
        && context.dataLossOverride().covers(namespace, Loss.RECORDS);
  }

  private static Loss loss(SafetyContext context, String namespace) {
    return NamespacePresence.isInSpec(context, namespace)
        ? new DepartingPods(context, namespace).atRisk()
        : Loss.RECORDS;
  }

  private static String message(String pod, String namespace, SuccessorStorage.Cause cause) {
    return "namespace %s may have records of which only %s has a current copy, and a new pod may start without them, because %s%s"
        .formatted(
            namespace,
            pod,
            cause.text(),
            cause
                .edit()
                .map(edit -> "; revert the edit of " + edit + " until the cluster is stable")
                .orElse(""));
  }
}
