package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.status.DisruptionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Protects writes that reached only one replica because another Aerospike node was full.
 *
 * <p>When a replica has no free storage blocks, it rejects a write. The master still acknowledges
 * that write to the client, and does not send it again (server 8.1.2). The replica stays incomplete
 * until its node restarts and migrations fill it. Emptying the incomplete pod loses nothing, but
 * emptying another pod may lose the only copy of a write.
 *
 * <p>Record counts reveal missing records but not missing updates. The status therefore lists the
 * pods that ran out of blocks.
 *
 * <p>A master counts a new record before its replicas do. During a bulk load, the counts of a
 * healthy cluster can therefore show missing replicas (measured on 8.1.2 with batch writes). The
 * disruption then waits for exact counts, and the user is not asked to accept a loss.
 */
public final class IncompleteReplicas {
  private static final int STANDARD_DEVIATIONS = 3;

  private IncompleteReplicas() {}

  /**
   * Records the pods that have no free storage blocks. A pod stays recorded until it is replaced.
   */
  public static DisruptionState track(DisruptionState state, SafetyContext context) {
    SortedMap<String, List<Uid>> listed = new TreeMap<>();
    Stream.concat(state.outOfBlocks().keySet().stream(), NamespaceFacts.names(context).stream())
        .forEach(
            name -> {
              List<Uid> pods = wereOutOfBlocks(state, context, name).map(ObservedPod::uid).toList();
              if (!pods.isEmpty()) {
                listed.put(name, pods);
              }
            });
    return state.withOutOfBlocks(listed);
  }

  /**
   * Blocks a disruption that would discard a pod's data while that pod may have the only copy of
   * some writes.
   */
  static List<Obstacle> check(SafetyContext context) {
    List<Obstacle> failures = new ArrayList<>();
    for (String name : NamespaceFacts.names(context)) {
      Optional<String> evidence = evidence(context, name);
      if (evidence.isEmpty() || mayBeStillReplicating(context, name)) {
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
        .filter(name -> evidence(context, name).isPresent() && remedy(context, name).isPresent())
        .filter(name -> mayBeStillReplicating(context, name))
        .map(
            name ->
                "clients are loading records into namespace %s, and its replicas have not counted all of them yet"
                    .formatted(name))
        .toList();
  }

  /**
   * Returns whether the replicas of recently added records can explain the counts. They cannot if a
   * pod is known to have run out of blocks.
   */
  private static boolean mayBeStillReplicating(SafetyContext context, String name) {
    long added = context.observed().aerospike().service().inserts().into(name);
    int factor =
        NamespaceFacts.values(context, name, ObservedNamespace::replicationFactor)
            .reduce(1, Math::max);
    return wereOutOfBlocks(context.operatorState().disruption(), context, name).findAny().isEmpty()
        && !countsShowMissingReplicas(context, name, added * (factor - 1));
  }

  /**
   * Returns whether more replicas are missing than inexact counts explain.
   *
   * @param explained the number of missing replicas that have a harmless explanation
   */
  private static boolean countsShowMissingReplicas(
      SafetyContext context, String name, long explained) {
    long records = NamespaceFacts.recordCounts(context).getOrDefault(name, 0L);
    long unexplained =
        missingRecords(context, name) - expirationNoise(context, name, records) - explained;
    return RecordCountCheck.isSignificant(unexplained, records);
  }

  /**
   * Returns whether a refill must not empty this namespace on the targets (the pods to stop). That
   * is so if another node may lack writes, and the user has not accepted data loss.
   */
  static boolean forbidRefill(SafetyContext context, String name) {
    return evidence(context, name).isPresent();
  }

  /** Returns what the user can do; empty if the disruption need not wait. */
  private static Optional<String> remedy(SafetyContext context, String name) {
    // A pod that is removed, that loses this namespace in its restart, or that gets a new PVC,
    // discards its data in any case. A restart then cannot complete the other replicas first, so
    // the disruption waits only if the counts show missing records.
    boolean losesNamespace =
        !context.targetsReturn()
            || NonPersistentNamespaces.lostInPlannedRestart(context.observed().resource())
                .contains(name);
    ClusterPvcs pvcs = ClusterPvcs.of(context.observed());
    boolean losesPvc =
        context.targets().stream().anyMatch(pod -> !pvcs.beingDeleted(pod).isEmpty());
    if ((losesNamespace || losesPvc) && missingRecords(context, name) > 0) {
      return Optional.of("write the records of that time again");
    }
    if (losesNamespace) {
      return Optional.empty();
    }
    // Otherwise only a refill is blocked here. A refill is a restart that empties the pod's
    // storage on purpose. If the namespace is full, the restart that adds room does not wait. It
    // skips the refill instead.
    boolean full =
        context.members().stream().anyMatch(has(context, name, ObservedNamespace::isFull));
    if (full
        || !RefillRequest.namespaces(context).contains(name)
        || !PlannedRefills.mayEmpty(context, name)) {
      return Optional.empty();
    }

    // If no pod is known to have run out of blocks, the record counts are the only evidence. They
    // can also differ for another reason: a crashed node has loaded deleted records from its disk,
    // and only that node has them.
    boolean countsOnly =
        wereOutOfBlocks(context.operatorState().disruption(), context, name).findAny().isEmpty();
    return Optional.of(
        (countsOnly ? "if deleted records have returned, delete them again; otherwise " : "")
            + "restart all pods once without a refill (onPlannedRestart: Keep), with room for deleted records that return");
  }

  /**
   * Returns why a node other than the targets may lack writes. The text continues a sentence that
   * begins with the namespace's name. The result is empty if the user accepts the loss of these
   * writes.
   */
  static Optional<String> evidence(SafetyContext context, String name) {
    Optional<String> evidence = missingWrites(context, name);
    if (evidence.isEmpty() || context.dataLossOverride().covers(name, Loss.UNREPLICATED_WRITES)) {
      return Optional.empty();
    }
    return evidence;
  }

  /** Returns how many records lack a replica if the user accepts their loss, and otherwise 0. */
  static long acceptedRecords(SafetyContext context, String name) {
    return context.dataLossOverride().covers(name, Loss.UNREPLICATED_WRITES)
        ? Math.max(0, missingRecords(context, name))
        : 0;
  }

  private static Optional<String> missingWrites(SafetyContext context, String name) {
    List<String> listed =
        wereOutOfBlocks(context.operatorState().disruption(), context, name)
            .map(ObservedPod::name)
            .toList();
    if (listed.isEmpty()) {
      // No pod is listed, but a node can run out of blocks and recover while the operator is
      // stopped. Check the record counts instead.
      return countsShowMissingReplicas(context, name, /* explained= */ 0)
          ? Optional.of("has fewer replicas than its replication factor requires")
          : Optional.empty();
    }
    // A node with one free block counts too. Nodes fill up together, and defragmentation may have
    // freed that block between two queries.
    List<String> others =
        context.members().stream()
            .filter(pod -> !context.targets().contains(pod))
            .filter(
                has(context, name, one -> one.storage().hasAtMostWritableBlocks(1))
                    .or(listed::contains))
            .toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of("ran out of free blocks on " + String.join(", ", others));
  }

  /**
   * Returns how far record expiration alone can make the counts of masters and replicas differ.
   * Each node expires records at its own time, so the difference is random, and is about the square
   * root of the number of records.
   */
  private static long expirationNoise(SafetyContext context, String name, long records) {
    boolean expires =
        context.members().stream().anyMatch(has(context, name, ObservedNamespace::hasExpirations));
    return expires ? Math.round(STANDARD_DEVIATIONS * Math.sqrt((double) records)) : 0;
  }

  private static Stream<ObservedPod> wereOutOfBlocks(
      DisruptionState state, SafetyContext context, String name) {
    List<Uid> listed = state.outOfBlocks().getOrDefault(name, List.of());
    Predicate<String> isOutOfBlocks =
        has(
            context,
            name,
            one -> one.storage().hasAtMostWritableBlocks(0) && !one.replicationFactor().is(1));
    return context.observed().pods().stream()
        .filter(pod -> listed.contains(pod.uid()) || isOutOfBlocks.test(pod.name()));
  }

  /** Returns how many replicas are missing; 0 during migrations, when the counts are inexact. */
  private static long missingRecords(SafetyContext context, String name) {
    boolean counted =
        context.nodes().size() == context.members().size()
            && MembershipChecks.migrations(context).isEmpty();
    if (!counted) {
      return 0;
    }
    return NamespaceFacts.values(
            context,
            name,
            one ->
                one.masterObjects()
                    .flatMap(masters -> one.replicationFactor().map(factor -> masters * factor))
                    .flatMap(expected -> one.objects().map(stored -> expected - stored)))
        .reduce(0L, Long::sum);
  }

  private static Predicate<String> has(
      SafetyContext context, String name, Predicate<ObservedNamespace> test) {
    return pod ->
        context
            .node(pod)
            .flatMap(node -> node.namespaces())
            .known()
            .map(all -> all.get(name))
            .filter(test)
            .isPresent();
  }
}
