package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.disruption.facts.StalledMigrations;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.failure.Advice;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reports servers that respond to the operator, but do not finish forming a cluster.
 *
 * <p>With a wrong MTU, for example, the small heartbeats arrive, but the large messages with the
 * partition versions do not. After the next change of membership, the servers then report {@code
 * migrate_allowed=false} until the network is repaired, and writes fail (server 8.1.2).
 */
final class FormationProblem {
  /**
   * An ordinary change of membership takes about one stability window, which is five seconds with
   * the default heartbeat settings.
   */
  private static final int TOLERATED_WINDOWS = 4;

  private FormationProblem() {}

  /**
   * Returns the problem once it has lasted too long for an ordinary change of membership.
   *
   * @param split the pods that are already reported as split from the cluster
   */
  static Optional<Problem> of(StatusInput input, List<String> split) {
    SortedMap<String, Instant> since = formingSince(input.observed());
    // A restarted operator has lost the times, and continues the report in the status.
    List<String> reported =
        input.before().problem(Reason.CLUSTER_NOT_FORMING).map(Problem::subjects).orElse(List.of());
    List<String> late =
        since.entrySet().stream()
            .filter(
                one ->
                    reported.contains(one.getKey())
                        || !input.now().isBefore(one.getValue().plus(tolerance(input))))
            .map(one -> one.getKey())
            .toList();
    if (split.containsAll(late) || IncompleteClusterProblem.of(input).isPresent()) {
      return Optional.empty();
    }
    // Once an orphan is gone, the servers need a moment to notice that. The factors are equal by
    // then, so a new explanation would blame the network.
    if (hasJustReplacedPod(input)) {
      return input.before().problem(Reason.CLUSTER_NOT_FORMING);
    }
    return Optional.of(explain(input.observed(), String.join(", ", late)));
  }

  /**
   * Includes the {@link WaitingServers} that have had time to join, if there is a cluster to join.
   * Otherwise they wait for their minimum, which has its own report.
   */
  private static SortedMap<String, Instant> formingSince(ObservedCluster observed) {
    ServiceState service = observed.aerospike().service();
    SortedMap<String, Instant> all = new TreeMap<>(service.formingSince());
    if (!FormedCluster.allOf(observed).isEmpty() || StalledMigrations.isStalled(observed)) {
      service
          .waitingSince()
          .forEach((pod, since) -> all.put(pod, since.plus(ServiceState.TIME_TO_JOIN)));
    }
    return all;
  }

  private static boolean hasJustReplacedPod(StatusInput input) {
    return input.operatorState().journal().started().stream()
        .filter(entry -> entry.type() instanceof DisruptionType.Repair)
        .anyMatch(entry -> input.now().isBefore(entry.startTime().plus(tolerance(input))));
  }

  /** Returns the times at which the servers that are now forming a cluster will be late. */
  static Stream<Instant> deadlines(StatusInput input) {
    return formingSince(input.observed()).values().stream()
        .map(since -> since.plus(tolerance(input)));
  }

  private static Duration tolerance(StatusInput input) {
    return ReconcileDelays.DEFAULT
        .stabilityWindow(input.inEffect().resource())
        .multipliedBy(TOLERATED_WINDOWS);
  }

  private static Problem explain(ObservedCluster observed, String pods) {
    String message = pods + " cannot form one cluster with the other servers, ";
    List<ReplicationFactors> factors =
        observed.aerospike().nodes().values().stream()
            .flatMap(node -> node.flatMap(ReplicationFactors::of).known().stream())
            .toList();
    if (factors.stream().anyMatch(one -> one.differFrom(factors.getFirst()))) {
      return new Problem(
          Reason.CLUSTER_NOT_FORMING,
          pods,
          message + "because their replication factors differ",
          Advice.of(
              "let the operator set one factor on all members, and replace the pods that could not join; the condition Reconciling shows what delays that"));
    }
    String cause =
        StalledMigrations.isStalled(observed)
            ? "and " + StalledMigrations.MESSAGE
            : "probably because of the network between the pods";
    return new Problem(Reason.CLUSTER_NOT_FORMING, pods, message + cause);
  }
}
