package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Blocks a disruption that could discard the only copy of {@link MissingWrites}.
 *
 * <p>A master counts a new record before its replicas do. During a bulk load, the counts of a
 * healthy cluster can therefore show missing replicas (measured on 8.1.2 with batch writes). The
 * disruption then waits for exact counts, and the user is not asked to accept a loss.
 */
final class IncompleteReplicas {
  private IncompleteReplicas() {}

  /**
   * Blocks a disruption that would discard a pod's data while that pod may have the only copy of
   * some writes.
   */
  static List<Obstacle> check(SafetyContext context) {
    List<Obstacle> failures = new ArrayList<>();
    for (String name : NamespaceFacts.names(context)) {
      MissingWrites writes = new MissingWrites(context, name);
      Optional<String> evidence = writes.evidence();
      if (evidence.isEmpty() || writes.mayBeStillReplicating()) {
        continue;
      }

      Optional<String> remedy = remedy(context, name);
      if (remedy.isPresent()) {
        String targets = String.join(", ", context.targets());
        LastResort consent =
            context.dataLossOverride().offer(List.of(name), Loss.UNREPLICATED_WRITES);
        failures.add(
            Obstacle.of(
                "namespace %s %s, so some writes may be only on %s, which would not keep them; %s"
                    .formatted(name, evidence.get(), targets, remedy.get()),
                consent));
      }
    }
    return failures;
  }

  /** Blocks the same disruptions as {@link #check} while a bulk load could explain the evidence. */
  static List<String> checkCounted(SafetyContext context) {
    return NamespaceFacts.names(context).stream()
        .filter(name -> new MissingWrites(context, name).needProtection())
        .filter(name -> remedy(context, name).isPresent())
        .filter(name -> new MissingWrites(context, name).mayBeStillReplicating())
        .map(
            name ->
                "clients are loading records into namespace %s, and its replicas have not counted all of them yet"
                    .formatted(name))
        .toList();
  }

  /** Returns what the user can do; empty if the disruption need not wait. */
  private static Optional<String> remedy(SafetyContext context, String name) {
    // A pod that is removed, that loses this namespace in its restart, or that gets a new PVC,
    // discards its data in any case.
    boolean losesNamespace =
        !context.targetsReturn()
            || NonPersistentNamespaces.lostInPlannedRestart(context.observed().resource())
                .contains(name);
    ClusterPvcs pvcs = ClusterPvcs.of(context.observed());
    boolean losesPvc =
        context.targets().stream().anyMatch(pod -> !pvcs.beingDeleted(pod).isEmpty());
    MissingWrites writes = new MissingWrites(context, name);
    if ((losesNamespace || losesPvc) && writes.missingReplicas() > 0) {
      return Optional.of("write the records of that time again");
    }
    boolean full =
        NamespaceFacts.values(context, name, one -> new Reading.Known<>(one.isFull()))
            .anyMatch(Boolean::booleanValue);
    if (losesNamespace) {
      // The change of a full namespace may be the one that adds room.
      return full ? Optional.empty() : restartOfIncompletePods(context, writes);
    }

    // Otherwise only a refill is blocked here. A refill is a restart that empties the pod's
    // storage on purpose. If the namespace is full, the restart that adds room does not wait. It
    // skips the refill instead.
    if (full
        || !RefillRequest.namespaces(context).contains(name)
        || !PlannedRefills.mayEmpty(context, name)) {
      return Optional.empty();
    }

    if (!writes.unmarkablePeersOfRefill().isEmpty()) {
      return Optional.of("restart without a refill (onPlannedRestart: Keep)");
    }
    // If no pod is known to have run out of blocks, the record counts are the only evidence. They
    // can also differ for another reason: a crashed node has loaded deleted records from its disk,
    // and only that node has them.
    boolean countsOnly = writes.podsOutOfBlocks().findAny().isEmpty();
    return Optional.of(
        (countsOnly ? "if deleted records have returned, delete them again; otherwise " : "")
            + "restart all pods once without a refill (onPlannedRestart: Keep), with room for deleted records that return");
  }

  /**
   * A pod that is deleted keeps its files or is filled again, and migrations then complete its
   * replicas. In memory, that would discard the writes that only this pod has.
   */
  private static Optional<String> restartOfIncompletePods(
      SafetyContext context, MissingWrites writes) {
    List<String> pods =
        writes
            .podsOutOfBlocks()
            .map(ObservedPod::name)
            .filter(pod -> !context.targets().contains(pod))
            .toList();
    boolean isStored =
        context.observed().resource().appliedSpec().stream()
            .anyMatch(
                spec ->
                    NonPersistentNamespaces.survivesRestart(
                        spec, context.observed().names(), writes.namespace()));
    return pods.isEmpty() || !isStored
        ? Optional.empty()
        : Optional.of(
            "delete the pod %s, and wait until the cluster is stable; %s"
                .formatted(pods.getFirst(), LastResort.DELETES_RETURN));
  }
}
