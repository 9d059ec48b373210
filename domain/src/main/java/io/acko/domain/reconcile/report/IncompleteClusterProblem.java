package io.acko.domain.reconcile.report;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Explains why servers refuse clients, or pods do not start, because of the minimum cluster size.
 *
 * @param awaited the pods whose return ends the outage. Every other pod only waits for that end
 */
record IncompleteClusterProblem(Problem problem, List<String> awaited) {

  /** Returns the problem if min-cluster-size is what keeps the cluster from serving. */
  static Optional<IncompleteClusterProblem> of(StatusInput input) {
    ObservedCluster observed = input.inEffect();
    List<AerospikeNodeInfo> nodes =
        observed.pods().stream()
            .flatMap(pod -> observed.node(pod.name()).known().stream())
            .toList();
    // A resume from hibernation has its own message about the missing pods.
    if (input.operatorState().hibernation().isPresent()
        || !nodes.stream().allMatch(node -> node.membership().member().is(false))) {
      return Optional.empty();
    }
    SafetyContext context = input.facts().inEffect();
    MinClusterSize minimum = MinClusterSize.of(context);
    if (minimum.equals(MinClusterSize.NONE)
        || (minimum.required().isEmpty() && context.neverFormed())) {
      return Optional.empty();
    }
    RequiredMembers required =
        minimum
            .required()
            .orElseGet(() -> new RequiredMembers(context.topology().pods(), minimum.size()));
    SortedMap<String, Instant> waiting = observed.aerospike().service().waitingSince();
    // A ready server that does not respond to the operator may still serve clients.
    if (nodes.isEmpty() && !observed.servers().isEmpty()) {
      return Optional.empty();
    }
    if (required.arePresent(observed)) {
      Instant latestStart = input.now().minus(ServiceState.TIME_TO_JOIN);
      return nodes.stream().allMatch(IncompleteClusterProblem::hasGivenUp)
              && waiting.values().stream().allMatch(latestStart::isAfter)
          ? Optional.of(
              outage(
                  observed,
                  "The servers refuse clients, because %d of them must form a cluster. Enough servers run, but they have not joined each other"
                      .formatted(minimum.size()),
                  Reason.CLUSTER_NOT_FORMING.advice(),
                  List.of()))
          : Optional.empty();
    }
    List<String> emptied = required.withoutData(context);
    if (!emptied.isEmpty()) {
      return Optional.of(missingData(observed, emptied, required));
    }
    if (nodes.isEmpty() && waiting.isEmpty() && heldBack(observed, required).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        outage(
            observed,
            waitingFor(context, cause(context, minimum), required),
            Advice.of("bring the missing pods back")
                .or(
                    new LastResort(
                        "only if a volume is permanently lost, give up its records by deleting its PVC and its pod",
                        LastResort.LOSES_ONLY_COPIES)),
            required.absent(observed)));
  }

  /**
   * Explains an outage in which pods wait because they did not find their data. If the other absent
   * pods are enough to end it, the advice does not give up any PVC.
   */
  private static IncompleteClusterProblem missingData(
      ObservedCluster observed, List<String> emptied, RequiredMembers required) {
    String pods = String.join(", ", emptied);
    List<String> others =
        required.absent(observed).stream().filter(pod -> !emptied.contains(pod)).toList();
    String message =
        "The cluster refuses clients, because a data file is missing, or a device is empty, in these pods: "
            + pods
            + (others.isEmpty()
                ? ""
                : ". These pods do not run either: " + String.join(", ", others));
    List<String> rest = required.pods().stream().filter(pod -> !emptied.contains(pod)).toList();
    if (!others.isEmpty()
        && rest.size() >= Math.min(required.count(), required.pods().size() - 1)) {
      return outage(
          observed, message, Advice.of("bring back " + String.join(", ", others)), others);
    }
    return outage(
        observed,
        message,
        Advice.of("if a disk is only not mounted, mount it and recreate its pod")
            .or(
                new LastResort(
                    "if the data is permanently lost, delete the PVCs and the pods of " + pods,
                    LastResort.LOSES_ONLY_COPIES
                        + ", also in the files that remain on those PVCs")),
        List.of());
  }

  /**
   * Returns whether the server is in no cluster, although it has run for longer than {@link
   * ServiceState#TIME_TO_JOIN}.
   */
  private static boolean hasGivenUp(AerospikeNodeInfo node) {
    return node.membership().key().is(ObservedMembership.NO_CLUSTER)
        && node.host().uptime().map(time -> time.compareTo(ServiceState.TIME_TO_JOIN) > 0).is(true);
  }

  /**
   * Returns the pods that wait for the required members, in an init container or before a start.
   */
  private static List<String> heldBack(ObservedCluster observed, RequiredMembers required) {
    return observed.pods().stream()
        .filter(pod -> !pod.awaitsNode() && !WaitingServers.respondsOrWaits(observed, pod.name()))
        .filter(pod -> pod.server() == ServerContainerState.ABSENT || pod.isServerStarted())
        .map(ObservedPod::name)
        .filter(pod -> !required.pods().contains(pod))
        .toList();
  }

  private static String cause(SafetyContext context, MinClusterSize minimum) {
    if (minimum.required().isEmpty()) {
      return "the spec sets min-cluster-size to " + minimum.size();
    }
    return context.operatorState().disruption().hasHistory()
        ? "some stored records have no current copy on a running server"
        : "some records may be stored only on the PVCs of pods that are not running";
  }

  private static String waitingFor(SafetyContext context, String cause, RequiredMembers required) {
    ObservedCluster observed = context.observed();
    List<String> absent = new ArrayList<>(required.absent(observed));
    int needed = required.count() - (required.pods().size() - absent.size());
    // The user cannot bring back a pod that a scale-down has removed.
    context
        .operatorState()
        .journal()
        .scaleDown()
        .ifPresent(removal -> absent.removeAll(removal.pods().keySet()));
    List<String> heldBack = heldBack(observed, required);
    return "The cluster refuses clients, because %s. It waits for %s%s%s"
        .formatted(
            cause,
            needed < absent.size() ? needed + " of these pods: " : "",
            String.join(", ", absent),
            heldBack.isEmpty()
                ? ""
                : ". Until then, the pods that lack current records do not start: "
                    + String.join(", ", heldBack));
  }

  /** Explains how a lower minimum reaches the {@link WaitingServers}; empty if there are none. */
  private static String stepForWaitingServers(ObservedCluster observed) {
    List<ObservedPod> waiting =
        observed.pods().stream()
            .filter(pod -> WaitingServers.isWaiting(observed, pod.name()))
            .toList();
    List<String> older =
        waiting.stream()
            .filter(pod -> !pod.containers().awaitsResponse())
            .map(ObservedPod::name)
            .toList();
    if (!older.isEmpty()) {
      return ", and then delete these older pods, whose servers accept no new value: "
          + String.join(", ", older);
    }
    return waiting.isEmpty()
        ? ""
        : " (a server that does not respond then loads its records again)";
  }

  private static IncompleteClusterProblem outage(
      ObservedCluster observed, String message, Advice cure, List<String> awaited) {
    ClusterKey key = observed.resource().key();
    boolean isSetInRack =
        observed.spec().racks().stream()
            .anyMatch(
                rack ->
                    rack.aerospikeConfig()
                        .at("service", ServerConfig.MIN_CLUSTER_SIZE)
                        .isPresent());
    Problem problem =
        new Problem(
            Reason.CLUSTER_INCOMPLETE,
            "",
            message,
            cure.or(
                new LastResort(
                    "to resume service without the missing pods within about a minute, "
                        + (isSetInRack
                            ? "remove min-cluster-size from spec.rackConfig.racks and "
                            : "")
                        + "set min-cluster-size to 1"
                        + stepForWaitingServers(observed),
                    "kubectl patch asc "
                        + key.name()
                        + " -n "
                        + key.namespace()
                        + " --type=merge -p '{\"spec\":{\"aerospikeConfig\":{\"service\":{\"min-cluster-size\":1}}}}'",
                    LastResort.SERVES_INCOMPLETE)));
    return new IncompleteClusterProblem(problem, awaited);
  }
}
