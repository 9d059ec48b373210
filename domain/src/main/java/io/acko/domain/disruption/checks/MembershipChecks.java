package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.ForeignNodes;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.PodFacts;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.StalledMigrations;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterStableResponse;
import io.acko.domain.observation.ObservedMembership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks the cluster membership and migration state that each Aerospike node reports. */
final class MembershipChecks {

  /**
   * The cluster-stable error when the requested size differs from the actual one (server 8.1.2).
   */
  private static final String OTHER_SIZE = "cluster not specified size";

  private MembershipChecks() {}

  static List<Obstacle> checkReachable(SafetyContext context) {
    List<Obstacle> failures = new ArrayList<>();
    if (context.members().isEmpty()) {
      String alone = "no other Aerospike node can confirm that the data is replicated";
      if (!context.targetIsDown()) {
        failures.add(Obstacle.of(alone));
      } else {
        failures.addAll(NodeLossChecks.unacceptedLosses(context, alone));
      }
    }
    for (String member : context.members()) {
      context
          .node(member)
          .unknownReason()
          .ifPresent(
              why ->
                  failures.add(
                      Obstacle.of(
                          context.observed().aerospike().nodes().containsKey(member)
                              ? member + " does not respond: " + why
                              : member + " was not queried")));
    }
    return failures;
  }

  static List<String> size(SafetyContext context) {
    List<String> failures = new ArrayList<>();
    int expected = context.members().size();
    for (String member : context.members()) {
      if (context.node(member) instanceof Reading.Known(var node)) {
        Reading<Integer> size = node.membership().size();
        String wrong =
            size.known()
                .map(seen -> "reports cluster size " + seen + " instead of " + expected)
                .orElse("has a cluster size other than " + expected);
        violation(size, context.sizes()::contains, wrong)
            .ifPresent(text -> failures.add(member + " " + text));
      }
    }
    return failures.isEmpty()
        ? failures
        : Stream.concat(foreignNodes(context), failures.stream()).toList();
  }

  private static Stream<String> foreignNodes(SafetyContext context) {
    return ForeignNodes.detect(context.observed(), context.operatorState(), context.now()).stream();
  }

  static List<String> ids(SafetyContext context) {
    TreeMap<String, String> first = new TreeMap<>();
    List<String> failures = new ArrayList<>();
    for (String member : context.members()) {
      Optional<String> id = context.node(member).flatMap(AerospikeNodeInfo::nodeId).known();
      Optional<String> other =
          id.flatMap(one -> Optional.ofNullable(first.putIfAbsent(one, member)));
      other.ifPresent(
          one -> failures.add(one + " and " + member + " have the same node-id " + id.orElse("")));
    }
    return failures.isEmpty() ? duplicateIds(context) : failures;
  }

  /**
   * Reports the duplicate node IDs that the servers detect. The caller has checked that the pods
   * have unique IDs, so a reported duplicate belongs to a foreign node.
   */
  private static List<String> duplicateIds(SafetyContext context) {
    return each(
        context,
        node -> node.membership().duplicateIds(),
        ObservedMembership.NO_DUPLICATES::equals,
        "detects " + ForeignNodes.DUPLICATE_ID_MESSAGE);
  }

  static List<String> integrity(SafetyContext context) {
    return each(
        context,
        node -> node.membership().integrity(),
        Boolean.TRUE::equals,
        "has lost cluster integrity");
  }

  static List<String> membership(SafetyContext context) {
    return each(
        context,
        node -> node.membership().member(),
        Boolean.TRUE::equals,
        "is not a member of any cluster");
  }

  static List<String> rebalanced(SafetyContext context) {
    List<String> failures =
        new ArrayList<>(
            each(
                context,
                node -> node.migrations().allowed(),
                Boolean.TRUE::equals,
                "has not rebalanced yet"));
    if (StalledMigrations.isStalled(context.observed())) {
      failures.addFirst(StalledMigrations.MESSAGE);
    }
    failures.addAll(
        each(
            context,
            node -> node.migrations().partitionGeneration(),
            generation -> generation >= 0,
            "has no partition map yet and rejects clients; if this lasts, check its log"));
    return failures;
  }

  static List<String> migrations(SafetyContext context) {
    return each(
        context,
        node -> node.migrations().partitionsRemaining(),
        left -> left == 0,
        MigrationHold.isActive(context)
            ? "holds migrations until the absent pod is back or a copy of its records fits"
            : "is still migrating partitions");
  }

  static List<String> checkSameKey(SafetyContext context) {
    List<String> failures =
        new ArrayList<>(
            each(
                context,
                node -> node.membership().key(),
                key -> !key.isEmpty() && !key.equals(ObservedMembership.NO_CLUSTER),
                "has no cluster key"));
    if (context.clusterKeys().size() > 1) {
      failures.add(
          "the Aerospike nodes report different cluster keys: "
              + context.observed().describeClusters(context.members()));
    }
    return failures;
  }

  static List<String> stable(SafetyContext context) {
    Optional<String> key = context.clusterKey();
    return each(
        context,
        node -> node.membership().stability(),
        stability -> isStable(stability, context, key),
        "fails the cluster-stable check");
  }

  /**
   * Returns whether a response to the {@code cluster-stable} command shows a stable cluster.
   *
   * <p>The operator sends the number of nodes that it queries as the expected size. That number can
   * differ from the real size, for example if an unready target is still a member but was not
   * queried. The resulting size error is accepted, because the other checks cover everything that
   * the command would have verified.
   */
  private static boolean isStable(
      ClusterStableResponse stability, SafetyContext context, Optional<String> key) {
    return switch (stability) {
      case ClusterStableResponse.Stable(int size, String stable) ->
          context.sizes().contains(size) && key.equals(Optional.of(stable));
      case ClusterStableResponse.Unstable(String why) ->
          (context.targetIsDown()
                  || context.ignored().stream()
                      .anyMatch(
                          pod -> context.facts(pod).membership() == PodFacts.Membership.REFUSED))
              && why.contains(OTHER_SIZE)
              && wasQueriedWithOtherSize(context);
    };
  }

  private static boolean wasQueriedWithOtherSize(SafetyContext context) {
    int queried = context.observed().queriedServers().size();
    return context.sizes().stream()
        .anyMatch(size -> size != queried && areAllOfSize(context, size));
  }

  private static boolean areAllOfSize(SafetyContext context, int size) {
    return context.nodes().stream().allMatch(node -> node.membership().size().is(size));
  }

  /**
   * Fails if a remaining node has a {@code min-cluster-size} above the number of remaining nodes,
   * and the operator has yet to correct it. A value that is meant to stay, such as one from the
   * spec, does not block.
   */
  static List<String> checkMinimumLowered(SafetyContext context) {
    List<String> remaining =
        context.members().stream().filter(pod -> !context.targets().contains(pod)).toList();
    List<String> failures = new ArrayList<>();
    for (String pod : remaining) {
      context
          .node(pod)
          .known()
          .flatMap(AerospikeNodeInfo::minClusterSize)
          .filter(running -> running > remaining.size())
          .filter(_ -> MinClusterSize.of(context).corrections(context.observed()).containsKey(pod))
          .ifPresent(running -> failures.add(pod + " still has min-cluster-size " + running));
    }
    return failures;
  }

  /** Reports members whose value is bad or unknown. Unreachable members have their own check. */
  private static <T> List<String> each(
      SafetyContext context,
      Function<AerospikeNodeInfo, Reading<T>> field,
      Predicate<T> good,
      String bad) {
    List<String> failures = new ArrayList<>();
    for (String member : context.members()) {
      context
          .node(member)
          .known()
          .flatMap(node -> violation(field.apply(node), good, bad))
          .ifPresent(text -> failures.add(member + " " + text));
    }
    return failures;
  }

  static <T> Optional<String> violation(Reading<T> reading, Predicate<T> good, String bad) {
    return switch (reading) {
      case Reading.Known<T>(T value) -> good.test(value) ? Optional.empty() : Optional.of(bad);
      case Reading.Unknown<T>(String why) ->
          Optional.of("did not report whether it " + bad + ": " + why);
    };
  }
}
