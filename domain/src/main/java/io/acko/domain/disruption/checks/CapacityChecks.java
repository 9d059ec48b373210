package io.acko.domain.disruption.checks;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.Usage;
import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.FullNodes;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedNamespace;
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

/** Checks by the forecast that a disruption makes no node evict records or stop writes. */
public final class CapacityChecks {
  /** Why the usage is not known for a while after a migration. */
  public static final String RECOUNTING =
      "the nodes are still freeing and counting what they held in the last migration";

  /** Defragmentation frees the blocks of the partitions that a node has given back. */
  private static final Duration DEFRAGMENTATION = Duration.ofMinutes(1);

  private static final Duration LONGEST_NSUP_WAIT = Duration.ofMinutes(15);

  private CapacityChecks() {}

  /**
   * Also fails, without asking for a person, while a breach may be left from the last migration.
   */
  static List<String> checkUsageKnown(SafetyContext context, Reading<List<Assessment>> forecast) {
    // Another check reports that no node responds.
    if (context.nodes().isEmpty()) {
      return List.of();
    }
    Optional<String> unknown = forecast.unknownReason();
    if (unknown.isPresent()) {
      return List.of(unknown.get());
    }
    if (isRecounting(context)
        && !(checkNoRecordsEvicted(context, forecast).isEmpty()
            && checkCapacity(context, forecast).isEmpty())) {
      return List.of(RECOUNTING);
    }
    return List.of();
  }

  /**
   * Returns whether an eviction is forecast only for lack of a current count. The last nsup cycle
   * found records without a TTL and none that expired, and a migration has changed the nodes'
   * shares since. A node that has just joined was empty in that cycle, so its count is 0.
   */
  public static boolean awaitsTtlCount(SafetyContext context, Usage breach) {
    List<ObservedNamespace> shares =
        context.nodes().stream()
            .flatMap(node -> node.namespaces().known().stream())
            .flatMap(all -> Stream.ofNullable(all.get(breach.namespace())))
            .toList();
    return breach.evicts()
        && isRecounting(context)
        && shares.stream().noneMatch(ObservedNamespace::hasExpirations)
        && !shares.stream().allMatch(one -> one.storage().contents().recordsWithoutTtl().is(0L));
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
      failures.add(
          "namespace %s on %s%s; to add room first, %s"
              .formatted(node.name(), node.pod(), node.state(), node.remedy()));
    }
    return failures;
  }

  static List<String> checkNoRecordsEvicted(
      SafetyContext context, Reading<List<Assessment>> forecast) {
    return checkNoRecordsEvicted(context, forecast.known().orElse(List.of()));
  }

  static List<String> checkNoRecordsEvicted(SafetyContext context, List<Assessment> assessments) {
    SortedMap<String, String> risks = new TreeMap<>();
    for (Assessment assessment : assessments) {
      assessment
          .breaches(Limit.Outcome.EVICTS)
          .forEach((name, breach) -> risks.computeIfAbsent(name, _ -> assessment.explain(breach)));
    }
    return risks.isEmpty() ? List.of() : context.dataLossOverride().failures(risks);
  }

  static List<String> checkCapacity(SafetyContext context, Reading<List<Assessment>> forecast) {
    return checkCapacity(
        context, forecast.known().orElse(List.of()), !FullNodes.of(context).isEmpty());
  }

  static List<String> checkCapacity(
      SafetyContext context, List<Assessment> assessments, boolean hasFullNode) {
    for (Assessment assessment : assessments) {
      Collection<Usage> breaches = assessment.breaches(Limit.Outcome.STOPS_WRITES).values();
      if (!breaches.isEmpty()
          && !assessment.isHeld()
          && !mayStopWrites(context, assessment, hasFullNode)) {
        return List.of(
            breaches.stream().map(assessment::describe).collect(Collectors.joining("; "))
                + assessment.holdObstacle().map(why -> " (" + why + ")").orElse("")
                + "; "
                + assessment.advice());
      }
    }
    return List.of();
  }

  /** Each pod must know of the hold: the one that leaves begins it, and the others end it. */
  static List<String> checkHoldPrepared(SafetyContext context, Reading<List<Assessment>> forecast) {
    if (forecast.known().orElse(List.of()).stream().noneMatch(Assessment::isHeld)) {
      return List.of();
    }
    return MigrationHold.unprepared(context).stream()
        .map(pod -> pod + " has not been told to hold migrations yet")
        .toList();
  }

  /** A restart that adds room may stop writes if a node is full already, or nothing else helps. */
  static boolean mayStopWrites(SafetyContext context, Assessment assessment, boolean hasFullNode) {
    return context.effect().returns() == Effect.Returns.AS_SPECIFIED
        && assessment.breachesOnlyRunningNodes()
        && !assessment.isHeld()
        && !assessment.exhaustsMemory()
        && assessment.breaches(Limit.Outcome.STOPS_WRITES).keySet().stream()
            .allMatch(name -> FullNodes.addsRoom(context, assessment.before().layout(), name))
        && (hasFullNode || assessment.remedies().isEmpty());
  }

  /** Every change of the members or of a replication factor ends in a new stable state. */
  private static boolean isRecounting(SafetyContext context) {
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
        .operatorState()
        .disruption()
        .lastStable()
        .filter(stable -> context.now().isBefore(stable.since().plus(time)))
        .isPresent();
  }

  /** A separate check verifies that the other nodes have room for the data of a removed pod. */
  private static boolean isLeaving(SafetyContext context, String pod) {
    List<String> surplus =
        context.topology().statefulSets().stream()
            .flatMap(set -> set.pods().stream().skip(set.target()))
            .toList();
    return surplus.contains(pod) && surplus.containsAll(context.targets());
  }
}
