package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.Member;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Finds the pods that do not run, and the members that are missing from the Aerospike cluster. */
final class PodProblems {
  private PodProblems() {}

  /**
   * A missing member gets the advice for its cause, if that is known, so the two cannot conflict.
   */
  static List<Problem> of(
      StatusInput input, List<Problem> causes, SortedMap<String, Member> members) {
    List<Problem> all = new ArrayList<>(causes);
    members.forEach(
        (pod, member) ->
            missing(input, pod, member)
                .map(problem -> withCause(problem, causes))
                .ifPresent(all::add));
    ClusterKey key = input.observed().resource().key();
    all.replaceAll(
        problem -> problem.withAction(withNames(problem.action(), problem.subject(), key)));
    all.sort(Problem.BY_URGENCY);
    return all;
  }

  /** Completes the commands in the action of a reason, which cannot name the pod. */
  static String withNames(String action, String pod, ClusterKey key) {
    return action
        .replaceAll("kubectl (describe pod|logs)", "$0 " + pod + " -n " + key.namespace())
        .replace("NAME --pod POD", key.name() + " -n " + key.namespace() + " --pod " + pod);
  }

  private static Problem withCause(Problem member, List<Problem> causes) {
    return causes.stream()
        .filter(cause -> cause.subject().equals(member.subject()))
        .findFirst()
        .map(cause -> member.withAction(cause.action()))
        .orElse(member);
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
              case LEFT -> "has left the Aerospike cluster, because its pod or its server stopped";
              case SPLIT -> "is not in one Aerospike cluster with the majority of the nodes";
            };
    String node =
        input
            .observed()
            .pod(pod)
            .flatMap(ObservedPod::nodeName)
            .map(name -> " (Kubernetes node " + name + ")")
            .orElse("");
    return Reason.of(member.state().text())
        .map(reason -> new Problem(reason, pod, pod + " " + state + node));
  }
}
