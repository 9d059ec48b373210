package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Member;
import io.acko.domain.status.Member.State;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Computes {@code status.internal.members}, from which the operator reports Aerospike nodes that go
 * missing unexpectedly.
 *
 * <p>A node is listed once it has joined the cluster. Its entry is dropped when the operator
 * restarts or removes its pod, or when the pod is evicted with the PDB's permission. A planned
 * change is therefore never reported as a missing node.
 */
final class MemberTracker {
  private final ObservedCluster observed;

  /** The operator state before and after this reconcile. */
  private final List<PersistedOperatorState> states;

  private final Instant now;

  /** The entries before this observation, for the pods that the StatefulSets still include. */
  private final SortedMap<String, Member> known = new TreeMap<>();

  private MemberTracker(StatusInput input) {
    observed = input.observed();
    now = input.now();
    states = List.of(observed.storedState(), input.operatorState());
  }

  static SortedMap<String, Member> of(StatusInput input) {
    return new MemberTracker(input).members();
  }

  private SortedMap<String, Member> members() {
    List<String> pods = RackTopology.of(observed).pods();
    pods.forEach(name -> previous(name).ifPresent(member -> known.put(name, member)));
    SortedMap<String, Member> members = new TreeMap<>();
    pods.forEach(name -> next(name).ifPresent(member -> members.put(name, member)));
    return members;
  }

  /**
   * Returns the pod's entry before this observation. A ready pod without an entry is assumed to
   * have joined earlier, for example before the status was lost.
   */
  private Optional<Member> previous(String name) {
    Member stored = observed.status().members().get(name);
    if (stored != null && (stored.isMissing() || !wasStoppedAsPlanned(name, stored.pod()))) {
      return Optional.of(stored);
    }

    Optional<ObservedPod> ready =
        observed.pod(name).filter(pod -> pod.ready() && pod.isServerReady());
    if (ready.isEmpty() || isHibernating() || targets(name).findAny().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(Member.joined(ready.get().uid()));
  }

  private Optional<Member> next(String name) {
    Optional<Member> before = Optional.ofNullable(known.get(name));
    Optional<ObservedPod> pod = observed.pod(name);
    if (pod.isEmpty() || !hasJoined(pod.get())) {
      return before.map(member -> member.after(state(name, member), now));
    }

    Uid uid = pod.get().uid();
    Member joined = before.map(member -> member.withPod(uid)).orElse(Member.joined(uid));
    return Optional.of(joined.after(State.JOINED, now));
  }

  /** Returns the state of a listed member whose pod is gone or does not pass {@link #hasJoined}. */
  private State state(String name, Member member) {
    // If the kubelet is unreachable, the container state is UNKNOWN, and the server may still run.
    Optional<ObservedPod> pod =
        running(name, member.pod())
            .filter(one -> one.isServerStarted() || one.server() == ServerContainerState.UNKNOWN);
    if (pod.isEmpty() || member.state() == State.LEFT || WaitingServers.isWaiting(observed, name)) {
      return State.LEFT;
    }
    if (size(name).isEmpty()) {
      return State.UNREACHABLE;
    }
    if (pod.get().server() == ServerContainerState.UNKNOWN) {
      // Add 1 for this node. It responds, but respondingMembers() lists only ready servers.
      return hasMajority(name, respondingMembers().count() + 1) ? State.JOINED : State.SPLIT;
    }
    if (!pod.get().isServerReady()) {
      return State.LEFT; // The server has restarted.
    }
    // A split is detected by cluster size and not by cluster key, because the keys also differ
    // briefly whenever a node joins or leaves.
    long members = respondingMembers().count();
    return member.isMissing() || (members > 1 && !hasMajority(name, members))
        ? State.SPLIT
        : State.JOINED;
  }

  /**
   * Returns whether the pod's cluster contains all responding members, and a majority of the
   * serving nodes.
   */
  private boolean hasJoined(ObservedPod pod) {
    long serving = observed.pods().stream().filter(this::serves).count();
    return serves(pod)
        && hasMajority(pod.name(), serving)
        && respondingMembers().allMatch(other -> key(other).equals(key(pod.name())));
  }

  private Stream<String> respondingMembers() {
    return known.entrySet().stream()
        .filter(one -> !one.getValue().isMissing())
        .flatMap(one -> running(one.getKey(), one.getValue().pod()).stream())
        .filter(this::serves)
        .map(ObservedPod::name);
  }

  private boolean wasStoppedAsPlanned(String name, Uid uid) {
    return running(name, uid).isEmpty()
        && (isHibernating() || targets(name).anyMatch(uid::equals) || observed.wasEvicted(uid))
        && !isOnLostNode(name, uid);
  }

  /**
   * Returns whether the pod's Kubernetes node is lost. Deleting such a pod is not a planned stop,
   * because no kubelet acts on the deletion.
   */
  private boolean isOnLostNode(String name, Uid uid) {
    return observed
        .pod(name)
        .filter(pod -> pod.uid().equals(uid))
        .filter(observed::isOnLostNode)
        .isPresent();
  }

  private boolean isHibernating() {
    return states.stream().anyMatch(state -> state.hibernation().isPresent());
  }

  /** Returns the UIDs under which a restart or a removal of the pod is recorded. */
  private Stream<Uid> targets(String name) {
    return states.stream()
        .flatMap(state -> state.journal().entries().stream())
        .flatMap(entry -> Stream.ofNullable(entry.pods().get(name)));
  }

  private Optional<ObservedPod> running(String name, Uid uid) {
    return observed.pod(name).filter(pod -> pod.uid().equals(uid) && !pod.terminating());
  }

  private boolean serves(ObservedPod pod) {
    return pod.isServerReady() && size(pod.name()).isPresent();
  }

  /**
   * Returns whether the cluster size that the pod's server reports is more than half of {@code
   * nodes}.
   */
  private boolean hasMajority(String name, long nodes) {
    return 2L * size(name).orElse(0) > nodes;
  }

  private Optional<Integer> size(String name) {
    return observed.node(name).flatMap(node -> node.membership().size()).known();
  }

  private Optional<String> key(String name) {
    return observed.clusterKey(name).known();
  }
}
