package io.acko.domain.disruption.checks;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.Usage;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.FullNodes;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the Aerospike nodes have enough room before a pod is stopped.
 *
 * <p>While a pod is away, the other nodes normally copy its records and so become fuller. These
 * checks fail if the capacity forecast predicts a breach, which means that a node reaches a limit
 * at which it evicts records or stops writes.
 */
public final class CapacityChecks {
  /** Why the usage is not known for a while after a migration. */
  public static final String RECOUNTING =
      "the usage is not known yet, because the nodes are still freeing space and counting records after the last change of the cluster";

  /** The time allowed for a node to free the blocks of partitions that have migrated away. */
  public static final Duration DEFRAGMENTATION = Duration.ofMinutes(1);

  /** The longest wait for nsup, the server's periodic expiration scan, to count records again. */
  private static final Duration LONGEST_NSUP_WAIT = Duration.ofMinutes(15);

  private CapacityChecks() {}

  /**
   * Fails if the usage is unknown. Shortly after a migration, the nodes may still be freeing space.
   * If a breach is forecast in that time, the usage counts as unknown too, because the breach may
   * disappear without any action by the user.
   */
  static List<Obstacle> checkUsageKnown(SafetyContext context, Reading<List<Assessment>> forecast) {
    // Another check reports that no node responds.
    if (context.nodes().isEmpty()) {
      return List.of();
    }
    Optional<String> unknown = forecast.unknownReason();
    if (unknown.isPresent()) {
      return List.of(Obstacle.of(unknown.get()));
    }
    if (isRecounting(context)
        && !(checkNoRecordsEvicted(context, forecast).isEmpty()
            && checkCapacity(context, forecast).isEmpty())) {
      return List.of(Obstacle.of(RECOUNTING));
    }
    return List.of();
  }

  /**
   * Returns whether record eviction is forecast only because a count is out of date.
   *
   * <p>Only records with a TTL can be evicted. The server counts the records without a TTL in each
   * cycle of nsup, its periodic expiration scan. If a migration has moved records since that cycle,
   * the count no longer proves that no record has a TTL. For example, a node that has just joined
   * was empty in that cycle and reports 0.
   */
  public static boolean awaitsTtlCount(SafetyContext context, Usage breach) {
    List<ObservedNamespace> shares = shares(context, breach);
    return breach.evicts()
        && isRecounting(context)
        && shares.stream().noneMatch(ObservedNamespace::hasExpirations)
        && !shares.stream().allMatch(one -> one.storage().contents().recordsWithoutTtl().is(0L));
  }

  /** Returns what each node reports about the namespace of the breach. */
  private static List<ObservedNamespace> shares(SafetyContext context, Usage breach) {
    return context.nodes().stream()
        .flatMap(node -> node.namespaces().known().stream())
        .flatMap(all -> Stream.ofNullable(all.get(breach.namespace())))
        .toList();
  }

  /** Blocks a disruption while a namespace rejects writes, unless the disruption adds room. */
  static List<String> checkNoStopWrites(SafetyContext context) {
    return checkNoStopWrites(context, () -> FullNodes.addsRoom(context));
  }

  static List<String> checkNoStopWrites(SafetyContext context, BooleanSupplier addsRoom) {
    List<String> failures = new ArrayList<>(NamespaceHealthChecks.checkStopWritesKnown(context));
    List<FullNodes.Node> full = FullNodes.of(context);
    if (full.stream().allMatch(node -> isLeaving(context, node.pod())) || addsRoom.getAsBoolean()) {
      return failures;
    }
    for (FullNodes.Node node : full) {
      failures.add("namespace %s on %s%s".formatted(node.name(), node.pod(), node.state()));
    }
    return failures;
  }

  static List<Obstacle> checkNoRecordsEvicted(
      SafetyContext context, Reading<List<Assessment>> forecast) {
    return checkNoRecordsEvicted(context, forecast.known().orElse(List.of()));
  }

  static List<Obstacle> checkNoRecordsEvicted(SafetyContext context, List<Assessment> assessments) {
    DataLossOverride consent = context.dataLossOverride();
    SortedMap<String, Obstacle> risks = new TreeMap<>();
    for (Assessment assessment : assessments) {
      for (Usage breach : assessment.breaches(Limit.Outcome.EVICTS).values()) {
        if (!consent.covers(breach.namespace(), Loss.EVICTED_RECORDS)) {
          risks.computeIfAbsent(
              breach.namespace(),
              _ ->
                  Obstacle.of(assessment.describe(breach))
                      .withAction(
                          CapacityFacts.advice(context, assessment)
                              + adviceWithoutTtls(context, breach)));
        }
      }
    }
    if (risks.isEmpty()) {
      return List.of();
    }
    Obstacle all = Obstacle.joined(List.copyOf(risks.values()));
    LastResort offer = consent.offer(List.copyOf(risks.keySet()), Loss.EVICTED_RECORDS);
    return List.of(new Obstacle(all.message(), all.action(), List.of(offer)));
  }

  /**
   * Returns a further way out for a user whose records have no TTL. The operator must assume TTLs
   * whenever the servers' counts are out of date, and a server above its threshold stops counting.
   * The result is the empty string if a record has expired, which proves that TTLs are in use.
   */
  private static String adviceWithoutTtls(SafetyContext context, Usage breach) {
    boolean isThreshold =
        breach.limit() == Limit.EVICT_USED || breach.limit() == Limit.EVICT_INDEXES;
    if (!isThreshold
        || shares(context, breach).stream().anyMatch(ObservedNamespace::hasExpirations)) {
      return "";
    }
    return "; if no record has a TTL, remove %s instead".formatted(breach.limit().setting());
  }

  static List<Obstacle> checkCapacity(SafetyContext context, Reading<List<Assessment>> forecast) {
    return checkCapacity(
        context, forecast.known().orElse(List.of()), !FullNodes.of(context).isEmpty());
  }

  static List<Obstacle> checkCapacity(
      SafetyContext context, List<Assessment> assessments, boolean hasFullNode) {
    for (Assessment assessment : assessments) {
      Collection<Usage> breaches = assessment.breaches(Limit.Outcome.STOPS_WRITES).values();
      if (!breaches.isEmpty()
          && !assessment.isHeld()
          && !mayStopWrites(context, assessment, hasFullNode)) {
        return List.of(
            Obstacle.of(
                    breaches.stream().map(assessment::describe).collect(Collectors.joining("; "))
                        + assessment.holdObstacle().map(why -> " (" + why + ")").orElse(""))
                .withAction(advice(context, assessment, hasFullNode)));
      }
    }
    return List.of();
  }

  /**
   * Checks that every pod has the annotation that enables a {@link MigrationHold}, if the records
   * fit only with such a hold. During a hold, the other nodes do not copy the records of the pod
   * that is away. All pods need the annotation, because the pod that leaves begins the hold and the
   * other pods end it.
   */
  static List<Obstacle> checkHoldPrepared(
      SafetyContext context, Reading<List<Assessment>> forecast) {
    if (forecast.known().orElse(List.of()).stream().noneMatch(Assessment::isHeld)) {
      return List.of();
    }
    return MigrationHold.unprepared(context).stream()
        .map(pod -> Obstacle.of(pod + " does not have the annotation to hold migrations yet"))
        .toList();
  }

  /**
   * Returns whether a restart may go ahead although the other nodes may stop writes meanwhile. The
   * restart must add room, and waiting must be useless: either a node is full already, or no other
   * change would make the records fit.
   */
  static boolean mayStopWrites(SafetyContext context, Assessment assessment, boolean hasFullNode) {
    return context.effect().returns() == Effect.Returns.AS_SPECIFIED
        && assessment.breachesOnlyRunningNodes()
        && !assessment.isHeld()
        && !assessment.exhaustsMemory()
        && assessment.breaches(Limit.Outcome.STOPS_WRITES).keySet().stream()
            .allMatch(name -> FullNodes.addsRoom(context, assessment.before().layout(), name))
        && (hasFullNode || assessment.remedies().isEmpty());
  }

  /**
   * Returns whether the cluster became stable so recently that the nodes may still be freeing
   * blocks and counting records. The time starts again after every change of the members or of a
   * replication factor.
   */
  static boolean isRecounting(SafetyContext context) {
    long nsupSeconds =
        context.nodes().stream()
            .flatMap(node -> node.namespaces().known().stream())
            .flatMap(all -> all.values().stream())
            .mapToLong(
                one -> one.storage().settings().getOrDefault(CapacitySetting.NSUP_PERIOD, 0L))
            .max()
            .orElse(0);
    Duration time =
        DEFRAGMENTATION.plusSeconds(Math.min(nsupSeconds, LONGEST_NSUP_WAIT.toSeconds()));
    return context
        .lastStable()
        .filter(stable -> context.now().isBefore(stable.since().plus(time)))
        .isPresent();
  }

  /**
   * Returns whether a scale-down will remove this pod, and also every pod that the disruption
   * stops. In that case, the pod does not block the disruption even if it is full. A separate check
   * verifies that the other nodes have room for the data of a removed pod.
   */
  private static boolean isLeaving(SafetyContext context, String pod) {
    List<String> surplus =
        context.topology().statefulSets().stream()
            .flatMap(set -> set.pods().stream().skip(set.target()))
            .toList();
    return surplus.contains(pod) && surplus.containsAll(context.targets());
  }

  /** A full namespace has its own advice in the status, and a second number would contradict it. */
  private static String advice(SafetyContext context, Assessment assessment, boolean hasFullNode) {
    return hasFullNode && context.targetsReturn() && !FullNodes.addsRoom(context)
        ? Reason.STOP_WRITES.advice().action()
        : CapacityFacts.advice(context, assessment);
  }
}
