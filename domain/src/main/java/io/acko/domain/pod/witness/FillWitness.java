package io.acko.domain.pod.witness;

import io.acko.domain.observation.RestartWitness;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The witness of a pod that has joined a cluster empty, for the time in which it is filled.
 *
 * <p>One new member replaces at most one replica of each partition. If the cluster had all its
 * replicas before, another member therefore keeps a complete copy of each partition, and gets every
 * write ({@code partition_balance.c}). The pod has nothing that the others lack.
 */
public final class FillWitness {
  private FillWitness() {}

  /**
   * Describes the cluster that the pod is about to join, if it is stable and has all its replicas.
   *
   * @param emptied the namespaces in which the pod has no records
   * @param members the servers that have responded with the same cluster key
   */
  public static Optional<RestartWitness> clusterBefore(
      String pod, List<String> emptied, List<WitnessRules.Peer> members) {
    boolean isStable =
        members.stream()
            .map(WitnessRules.Peer::report)
            .allMatch(
                one -> one.state() == MemberReport.State.STABLE && one.size() == members.size());
    SortedMap<String, Integer> factors = new TreeMap<>();
    emptied.forEach(
        name -> commonReplicas(name, members).ifPresent(factor -> factors.put(name, factor)));
    return isStable && !factors.isEmpty()
        ? Optional.of(
            new RestartWitness(
                pod,
                members.getFirst().report().clusterKey(),
                factors,
                members.stream().map(WitnessRules::member).toList()))
        : Optional.empty();
  }

  /** Returns whether the pod's server has yet to join its first cluster. */
  public static boolean isTooEarly(MemberReport own) {
    return own.generation() == 0;
  }

  /** Returns whether the pod's server can still get this witness: it is in its first cluster. */
  public static boolean isPossible(RestartWitness before, MemberReport own) {
    return own.generation() == 1
        && own.size() == before.others().size() + 1
        && WitnessRules.isSafeMinimum(own.minimum());
  }

  /**
   * Returns the witness for one namespace, if the pod's arrival is the only change since {@code
   * before}.
   *
   * @param members the other members of the pod's cluster
   */
  public static Optional<NoteChange> afterJoin(
      RestartWitness before,
      String namespace,
      MemberReport own,
      List<WitnessRules.Peer> members,
      StoredNotes notes) {
    boolean isOnlyChange =
        isPossible(before, own)
            && before.others().stream()
                .allMatch(was -> members.stream().anyMatch(now -> hasSeenOneChange(was, now)));
    Optional<Integer> factor = Optional.ofNullable(before.factors().get(namespace));
    return WitnessRules.ofMembers(before.pod(), namespace, own, members, notes)
        .filter(_ -> isOnlyChange && factor.equals(own.replicas(namespace)));
  }

  private static boolean hasSeenOneChange(RestartWitness.Member was, WitnessRules.Peer now) {
    return now.host().equals(was.host())
        && now.report().generation() == was.generation() + 1
        && was.isSameProcess(now.report().uptime(), now.askedAt(), now.time());
  }

  private static Optional<Integer> commonReplicas(
      String namespace, List<WitnessRules.Peer> members) {
    List<Optional<Integer>> all =
        members.stream().map(one -> one.report().replicas(namespace)).distinct().toList();
    return all.size() == 1 ? all.getFirst() : Optional.empty();
  }
}
