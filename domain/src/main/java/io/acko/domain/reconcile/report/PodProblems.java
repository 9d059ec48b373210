package io.acko.domain.reconcile.report;

import io.acko.domain.failure.Advice;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedMembers;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.Member;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Finds the pods that do not run, and the members that are missing from the Aerospike cluster. */
final class PodProblems {
  private PodProblems() {}

  /** Returns the problems, most urgent first. */
  static List<Problem> of(
      StatusInput input, List<Problem> ofPods, SortedMap<String, Member> members) {
    List<Problem> all = new ArrayList<>(notRestored(input).toList());
    all.addAll(scaledFromOutside(input));
    all.addAll(ofPods);
    members.forEach((pod, member) -> missing(input, pod, member).ifPresent(all::add));
    List<String> split =
        reported(input, all).stream().filter(PodProblems::isSplit).map(Problem::subject).toList();
    FormationProblem.of(input, split).ifPresent(all::add);
    all.sort(Problem.BY_URGENCY);
    return all;
  }

  /**
   * Returns the problems that the status shows. While no server is in a working cluster, no pod is
   * called split from one. The servers then wait for absent pods because of min-cluster-size, or
   * are forming a new cluster, and both cases have their own problem if they last.
   */
  static List<Problem> reported(StatusInput input, List<Problem> problems) {
    boolean noCluster =
        input.observed().aerospike().nodes().values().stream()
            .flatMap(node -> node.known().stream())
            .allMatch(
                node ->
                    node.membership().member().is(false) || node.migrations().allowed().is(false));
    return problems.stream().filter(problem -> !(noCluster && isSplit(problem))).toList();
  }

  private static boolean isSplit(Problem problem) {
    return problem.reason() == Reason.MEMBER_SPLIT;
  }

  private static String returning(ObservedCluster observed, String pod) {
    return observed
        .pod(pod)
        .flatMap(one -> SurplusRecords.waitOf(observed, one))
        .map("it "::concat)
        .orElse("its server runs again, and is loading its data or rejoining");
  }

  private static Optional<Problem> missing(StatusInput input, String pod, Member member) {
    if (!member.isMissing()) {
      return Optional.empty();
    }

    String state =
        member.returned().isPresent()
            ? "is back, but has gone missing repeatedly and stays listed for a minute"
            : switch (member.state()) {
              case JOINED -> "is a member";
              case UNREACHABLE -> "does not respond to the operator";
              case LEFT ->
                  input.observed().pod(pod).filter(ObservedPod::isServerStarted).isPresent()
                      ? "has left the Aerospike cluster; " + returning(input.observed(), pod)
                      : "has left the Aerospike cluster, because its pod or its server stopped";
              case SPLIT -> "is not in one Aerospike cluster with the majority of the nodes";
            };
    String node =
        input
            .observed()
            .pod(pod)
            .flatMap(ObservedPod::nodeName)
            .map(name -> " (Kubernetes node " + name + ")")
            .orElse("");
    // A server applies a write before it replicates it, and its copy can win when it rejoins.
    String danger =
        member.state() == Member.State.SPLIT
            ? "; if clients still reached it after the split, acknowledged updates can be undone"
            : "";
    ClusterKey key = input.observed().resource().key();
    Optional<Advice> lockedOut =
        member.state() == Member.State.UNREACHABLE
            ? NetworkAccessReport.ofLockedOutOperator(input.observed())
            : Optional.empty();
    return Reason.of(member.state().text())
        .map(
            reason ->
                new Problem(
                    reason,
                    pod,
                    pod + " " + state + node + danger,
                    lockedOut.orElseGet(() -> reason.advice(key, pod))));
  }

  /**
   * Reports the pods of a paused cluster whose StatefulSet was deleted or scaled down. Without the
   * pause, the operator would restore them.
   */
  private static Stream<Problem> notRestored(StatusInput input) {
    ObservedCluster observed = input.inEffect();
    if (!(input.mode() instanceof ReconcileMode.Paused)
        || observed.resource().hasStoppedForHibernation()) {
      return Stream.empty();
    }
    return RemovedMembers.of(observed).stream()
        .flatMap(
            removed ->
                removed.pods().stream()
                    .filter(
                        pod -> observed.pod(pod).filter(found -> !found.terminating()).isEmpty())
                    .map(
                        pod ->
                            new Problem(
                                Reason.STATEFUL_SET_NOT_RESTORED,
                                pod,
                                "%s: StatefulSet %s was %s, and a paused cluster is not repaired"
                                    .formatted(
                                        pod,
                                        observed.names().statefulSet(removed.rack()).name(),
                                        removed.deleted() ? "deleted" : "scaled down"))));
  }

  /**
   * Reports the StatefulSets that something other than the operator has scaled down. The operator
   * restores the replica count at once, so only one observation shows the cause. Later reconciles
   * continue the report in the status until the pods are back.
   */
  private static List<Problem> scaledFromOutside(StatusInput input) {
    ObservedCluster observed = input.inEffect();
    if (input.mode() instanceof ReconcileMode.Paused
        || observed.resource().deleting()
        || input.observed().resource().isHibernatedOrResuming()) {
      return List.of();
    }
    List<Problem> all = new ArrayList<>();
    for (RemovedMembers removed : RemovedMembers.of(observed)) {
      List<String> stopped = removed.scaledDownFromOutside(observed);
      if (!stopped.isEmpty()) {
        String set = observed.names().statefulSet(removed.rack()).name();
        String pods = String.join(", ", stopped);
        all.add(
            new Problem(
                Reason.STATEFUL_SET_SCALED_DOWN,
                pods,
                "Something other than the operator has scaled StatefulSet %s down, which stopped %s"
                    .formatted(set, pods)));
      }
    }
    List<String> seen = all.stream().flatMap(problem -> problem.subjects().stream()).toList();
    input.before().problems().stream()
        .filter(earlier -> earlier.reason() == Reason.STATEFUL_SET_SCALED_DOWN)
        .filter(earlier -> Collections.disjoint(earlier.subjects(), seen))
        .filter(earlier -> earlier.subjects().stream().anyMatch(pod -> isAwaited(observed, pod)))
        .forEach(
            earlier ->
                all.add(new Problem(earlier.reason(), earlier.subject(), earlier.message())));
    return all;
  }

  /** Returns whether a StatefulSet includes the pod, but the pod's server is not ready. */
  private static boolean isAwaited(ObservedCluster observed, String name) {
    return RackTopology.of(observed).forPod(name).isPresent()
        && observed.pod(name).filter(pod -> pod.isServerReady() && !pod.terminating()).isEmpty();
  }
}
