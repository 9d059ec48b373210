package io.acko.domain.policy.startup;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
import io.acko.domain.observation.ObservedPod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Aerospike cluster that contains the majority of the ready pods, if there is one.
 *
 * <p>It counts ready pods, not desired pods, because with {@code OrderedReady} the second pod is
 * created only after the first is ready.
 *
 * @param key the cluster key of the majority
 * @param all the membership reported by each responding node
 */
record MajorityCluster(Optional<String> key, List<ObservedMembership> all) {

  MajorityCluster {
    all = List.copyOf(all);
  }

  static MajorityCluster of(ObservedCluster observed) {
    List<ObservedPod> serving =
        observed.pods().stream().filter(ObservedPod::isServerReady).toList();
    List<ObservedMembership> reported =
        serving.stream()
            .flatMap(pod -> observed.node(pod.name()).known().stream())
            .map(node -> node.membership())
            .toList();
    Optional<String> most =
        reported.stream()
            .flatMap(one -> joined(one).stream())
            .filter(key -> with(reported, key).count() * 2 > serving.size())
            .findFirst();
    return new MajorityCluster(most, reported);
  }

  private static Stream<ObservedMembership> with(List<ObservedMembership> all, String key) {
    return all.stream().filter(one -> joined(one).equals(Optional.of(key)));
  }

  /** Returns the cluster key if the node is known to be a member. */
  private static Optional<String> joined(ObservedMembership one) {
    return one.member().is(true)
        ? one.key()
            .known()
            .filter(key -> !key.isEmpty() && !key.equals(ObservedMembership.NO_CLUSTER))
        : Optional.empty();
  }

  boolean includes(ObservedMembership one) {
    return key.isPresent() && joined(one).equals(key);
  }

  /**
   * Returns whether a node is known to be outside the majority.
   *
   * <p>During a cluster change, nodes report the new cluster at different times. A different
   * cluster key alone therefore proves nothing. The majority must be consistent, and so must the
   * node's own cluster if it has one. A cluster is consistent if, for example, three nodes report
   * its key and each of them reports the size 3.
   */
  boolean excludes(ObservedMembership one) {
    boolean inNone = one.member().is(false);
    boolean inAnother = joined(one).filter(other -> isConsistent(other)).isPresent();
    return key.filter(this::isConsistent).isPresent() && !includes(one) && (inNone || inAnother);
  }

  private boolean isConsistent(String cluster) {
    int members = (int) with(all, cluster).count();
    return with(all, cluster).allMatch(one -> one.size().is(members));
  }
}
