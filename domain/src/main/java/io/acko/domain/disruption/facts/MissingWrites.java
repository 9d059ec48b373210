package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServiceStatistic;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The writes to a namespace that may have reached only one replica, because another Aerospike node
 * was full.
 *
 * <p>When a replica has no free storage blocks, it rejects a write. The master still acknowledges
 * that write to the client, and does not send it again (server 8.1.2). The replica stays incomplete
 * until its node restarts and migrations fill it. Emptying the incomplete pod loses nothing, but
 * emptying another pod may lose the only copy of a write.
 *
 * <p>Record counts reveal missing records but not missing updates. The status therefore lists the
 * pods that ran out of blocks.
 */
public record MissingWrites(SafetyContext context, String namespace) {
  private static final int STANDARD_DEVIATIONS = 3;

  /**
   * Returns why a node other than the targets may lack writes. The text continues a sentence that
   * begins with the namespace's name. The result is empty if the user accepts the loss of these
   * writes.
   */
  public Optional<String> evidence() {
    Optional<String> evidence = signs();
    if (evidence.isEmpty()
        || context.dataLossOverride().covers(namespace, Loss.UNREPLICATED_WRITES)) {
      return Optional.empty();
    }
    return evidence;
  }

  /**
   * Returns whether the targets (the pods to stop) must keep their records of this namespace. That
   * is so if another node may lack writes, and the user has not accepted data loss.
   */
  public boolean needProtection() {
    return evidence().isPresent();
  }

  /** Returns how many records lack a replica if the user accepts their loss, and otherwise 0. */
  public long acceptedRecords() {
    return context.dataLossOverride().covers(namespace, Loss.UNREPLICATED_WRITES)
        ? Math.max(0, missingReplicas())
        : 0;
  }

  /**
   * Returns whether the replicas of recently added records can explain the counts. They cannot if a
   * pod is known to have run out of blocks.
   */
  public boolean mayBeStillReplicating() {
    long added = context.observed().aerospike().service().inserts().into(namespace);
    int factor =
        NamespaceFacts.values(context, namespace, ObservedNamespace::replicationFactor)
            .reduce(1, Math::max);
    return podsOutOfBlocks().findAny().isEmpty()
        && unmarkablePeersOfRefill().isEmpty()
        && !countsShowMissingReplicas(added * (factor - 1));
  }

  /**
   * Returns the pods that have no free storage blocks now, that have marked a rejected write, or
   * that the history lists for such a reason. A pod stays listed until it is replaced.
   */
  public Stream<ObservedPod> podsOutOfBlocks() {
    List<Uid> listed =
        context.operatorState().disruption().outOfBlocks().getOrDefault(namespace, List.of());
    Predicate<String> isOutOfBlocks =
        has(one -> one.storage().hasAtMostWritableBlocks(0))
            .or(this::hasMark)
            // The effective factor is also 1 while the other pod of two is down.
            .and(has(one -> !one.configuredReplicationFactor().is(1)));
    return context.observed().pods().stream()
        .filter(pod -> listed.contains(pod.uid()) || isOutOfBlocks.test(pod.name()));
  }

  /**
   * Returns the other members that cannot get the mark, if the targets are to be refilled. Such a
   * server stays that way after a restart, so it holds back no other change.
   */
  public List<String> unmarkablePeersOfRefill() {
    boolean isRefill =
        context.effect().stops() == Effect.Stops.STORED_COPY
            || RefillRequest.namespaces(context).contains(namespace);
    return context.members().stream()
        .filter(pod -> isRefill && !context.targets().contains(pod) && hasNoRoomForMark(pod))
        .toList();
  }

  /**
   * Returns whether the pod's server has all set names in use, and so cannot mark a missed write.
   */
  public boolean hasNoRoomForMark(String pod) {
    return context
        .node(pod)
        .known()
        .flatMap(node -> node.service().value(namespace, ServiceStatistic.SETS))
        .filter(sets -> sets >= ObservedNamespace.MAX_SETS)
        .isPresent();
  }

  /** Returns whether this pod may have rejected a write whose loss the user has not accepted. */
  public boolean arePossibleOn(String pod) {
    return (hasNoRoomForMark(pod) || podsOutOfBlocks().anyMatch(one -> one.name().equals(pod)))
        && !context.dataLossOverride().covers(namespace, Loss.UNREPLICATED_WRITES);
  }

  private boolean hasMark(String pod) {
    String set = RunningConfig.namespace(namespace) + "/" + ObservedNamespace.MISSED_WRITES_SET;
    return context
        .node(pod)
        .map(node -> node.service().config().sections().containsKey(set))
        .is(true);
  }

  /** Returns how many replicas are missing; 0 during migrations, when the counts are inexact. */
  public long missingReplicas() {
    boolean counted =
        context.nodes().size() == context.members().size()
            && context.nodes().stream()
                .allMatch(node -> node.migrations().partitionsRemaining().is(0L));
    if (!counted) {
      return 0;
    }
    return NamespaceFacts.values(
            context,
            namespace,
            one ->
                one.masterObjects()
                    .flatMap(masters -> one.replicationFactor().map(factor -> masters * factor))
                    .flatMap(expected -> one.objects().map(stored -> expected - stored)))
        .reduce(0L, Long::sum);
  }

  private Optional<String> signs() {
    List<String> unmarkable = unmarkablePeersOfRefill();
    if (!unmarkable.isEmpty()) {
      return Optional.of(
          "has all %d sets on %s, which therefore cannot mark rejected writes"
              .formatted(ObservedNamespace.MAX_SETS, String.join(", ", unmarkable)));
    }
    List<String> listed = podsOutOfBlocks().map(ObservedPod::name).toList();
    if (listed.isEmpty()) {
      // No pod is listed, but a node can run out of blocks and recover while the operator is
      // stopped. Check the record counts instead.
      return countsShowMissingReplicas(/* explained= */ 0)
          ? Optional.of("has fewer replicas than its replication factor requires")
          : Optional.empty();
    }
    // A node with one free block counts too. Nodes fill up together, and defragmentation may have
    // freed that block between two queries.
    List<String> others =
        context.members().stream()
            .filter(pod -> !context.targets().contains(pod))
            .filter(has(one -> one.storage().hasAtMostWritableBlocks(1)).or(listed::contains))
            .toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "has rejected writes or ran out of free blocks on " + String.join(", ", others));
  }

  /**
   * Returns whether more replicas are missing than inexact counts explain.
   *
   * @param explained the number of missing replicas that have a harmless explanation
   */
  private boolean countsShowMissingReplicas(long explained) {
    long records = NamespaceFacts.recordCounts(context).getOrDefault(namespace, 0L);
    long unexplained = missingReplicas() - expirationNoise(records) - explained;
    return NamespaceFacts.isSignificantShortfall(unexplained, records);
  }

  /**
   * Returns how far record expiration alone can make the counts of masters and replicas differ.
   * Each node expires records at its own time, so the difference is random, and is about the square
   * root of the number of records.
   */
  private long expirationNoise(long records) {
    boolean expires = context.members().stream().anyMatch(has(ObservedNamespace::hasExpirations));
    return expires ? Math.round(STANDARD_DEVIATIONS * Math.sqrt((double) records)) : 0;
  }

  private Predicate<String> has(Predicate<ObservedNamespace> test) {
    return pod ->
        context
            .node(pod)
            .flatMap(node -> node.namespaces())
            .known()
            .map(all -> all.get(namespace))
            .filter(test)
            .isPresent();
  }
}
