package io.acko.domain.reconcile.report;

import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Member;
import io.acko.domain.status.Member.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The content of the condition {@code MemberMissing}, and its events.
 *
 * @param pods the missing members, by pod name
 */
record MissingMembers(SortedMap<String, Member> pods) {

  static MissingMembers of(SortedMap<String, Member> members) {
    SortedMap<String, Member> pods = new TreeMap<>();
    members.entrySet().stream()
        .filter(one -> one.getValue().isMissing())
        .forEach(one -> pods.put(one.getKey(), one.getValue()));
    return new MissingMembers(pods);
  }

  /** Returns the reason of the condition; empty if no member is missing. */
  Optional<String> reason() {
    return pods.values().stream().findFirst().map(member -> member.state().text());
  }

  /** Describes each missing member. */
  private String message() {
    return pods.keySet().stream().map(this::describe).collect(Collectors.joining("; "));
  }

  /** Returns the message, followed by what to do. */
  String messageWithAdvice() {
    return message()
        + (pods.values().stream().allMatch(member -> member.state() == State.LEFT)
            ? ". If it does not return, see kubectl describe pod " + pods.firstKey() + "."
            : ". Check the Kubernetes node, the network and the NetworkPolicies of each pod.");
  }

  String describe(String pod) {
    Optional<Member> member = Optional.ofNullable(pods.get(pod));
    if (member.flatMap(Member::returned).isPresent()) {
      return pod + " is back, but has gone missing repeatedly and stays listed for a minute";
    }
    return pod
        + switch (member.map(Member::state).orElse(State.JOINED)) {
          case JOINED -> " is a member of the Aerospike cluster again";
          case UNREACHABLE -> " does not respond to the operator";
          case LEFT -> " has left the Aerospike cluster, because its pod or its server stopped";
          case SPLIT -> " is not in one Aerospike cluster with the majority of the nodes";
        };
  }

  /**
   * Returns one event for the pods that have gone missing, and one for those that no longer are. A
   * change from one problem to another is not an event, and not part of the deduplication key.
   */
  static List<ClusterEvent> events(ClusterStatus before, ClusterStatus after) {
    MissingMembers now = of(after.members());
    MissingMembers earlier = of(before.members());
    MissingMembers started = now.without(earlier);
    Set<String> ended = earlier.without(now).pods.keySet();
    String since = "/" + EventFactory.lastStatusWrite(before);
    List<ClusterEvent> events = new ArrayList<>();
    started
        .reason()
        .ifPresent(
            reason ->
                events.add(
                    new ClusterEvent(
                        Severity.WARNING,
                        reason,
                        started.messageWithAdvice(),
                        "missing/" + started.pods.keySet() + since)));
    if (!ended.isEmpty()) {
      String message =
          ended.stream()
              .map(
                  pod ->
                      after.members().containsKey(pod)
                          ? now.describe(pod)
                          : pod + " was removed from its StatefulSet and is no longer expected")
              .collect(Collectors.joining("; "));
      events.add(
          new ClusterEvent(
              Severity.NORMAL, "MembershipRestored", message, "restored/" + ended + since));
    }
    return events;
  }

  private MissingMembers without(MissingMembers other) {
    SortedMap<String, Member> rest = new TreeMap<>(pods);
    rest.keySet().removeAll(other.pods.keySet());
    return new MissingMembers(rest);
  }
}
