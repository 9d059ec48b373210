package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.observation.RestartWitness;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** When a running pod writes its witness, and when it ends it. */
public final class WitnessRules {
  /** With a lower minimum, a server can serve alone without the others knowing of its writes. */
  private static final int SAFE_MINIMUM = 2;

  private static final int MAX_FACTOR = 8;

  private WitnessRules() {}

  /**
   * Another server, as the pod has just seen it.
   *
   * @param askedAt the pod's wall-clock time before the question
   * @param time that time after the response
   */
  public record Peer(String host, MemberReport report, Instant askedAt, Instant time) {}

  /** Returns whether the pod's own server lets it write a witness. */
  public static boolean allowsWitness(MemberReport own) {
    return own.state() == MemberReport.State.STABLE && own.minimum() >= SAFE_MINIMUM;
  }

  /**
   * Returns whether a server is a further member of the pod's cluster. Names can share a server.
   */
  public static boolean isFurtherMember(MemberReport own, List<Peer> found, MemberReport other) {
    return other.clusterKey().equals(own.clusterKey())
        && !other.nodeId().equals(own.nodeId())
        && found.stream().noneMatch(peer -> peer.report().nodeId().equals(other.nodeId()));
  }

  /** Returns whether these are all other members, and none of them migrates or is full. */
  public static boolean areAllStable(MemberReport own, List<Peer> members) {
    return members.size() == own.size() - 1
        && members.stream().allMatch(peer -> peer.report().state() == MemberReport.State.STABLE);
  }

  /**
   * Returns the witness of these members for one namespace. There is none unless each acknowledged
   * write has all its replicas, and the others could hold them without this pod.
   */
  public static Optional<NoteChange> ofMembers(
      String pod, String namespace, MemberReport own, List<Peer> members, StoredNotes notes) {
    Optional<Integer> replicas = own.replicas(namespace);
    return replicas
        .filter(factor -> factor <= MAX_FACTOR && factor < own.size())
        .filter(_ -> own.has(namespace, NamespaceReport::commitsAll) && !notes.hasLateDeletes())
        .filter(
            _ ->
                members.stream()
                    .allMatch(peer -> peer.report().replicas(namespace).equals(replicas)))
        .map(
            factor ->
                new RestartWitness(
                    pod,
                    own.clusterKey(),
                    new TreeMap<>(Map.of(namespace, factor)),
                    members.stream().map(WitnessRules::member).toList()))
        .map(witness -> new NoteChange.First(StoredWitness.of(witness)));
  }

  static RestartWitness.Member member(Peer peer) {
    return new RestartWitness.Member(
        peer.host(), peer.report().generation(), peer.report().uptime(), peer.time());
  }

  /**
   * Ends the witnesses of the old cluster, because the server now gets records in another.
   *
   * @param oldKey empty if the pod sees its server in a cluster for the first time
   */
  public static Optional<NoteChange> onNewCluster(
      String pod, Optional<String> oldKey, String newKey, StoredNotes notes) {
    StoredWitness stored = notes.first();
    if (notes.hasLateDeletes() || stored.clusterKey().equals(Optional.of(newKey))) {
      return Optional.empty();
    }
    return oldKey
        .or(() -> stored.clusterKey().filter(_ -> stored.listsMembers()))
        .map(key -> new NoteChange.First(StoredWitness.ending(pod, key)));
  }

  /**
   * Returns whether the server can acknowledge a write that no other server has.
   *
   * @param fields its response to {@code namespace/NAME}
   */
  public static boolean canWriteAlone(int minimum, InfoFields fields) {
    return minimum < SAFE_MINIMUM || !NamespaceReport.commitsAll(fields);
  }

  /** Removes the list of members while the server {@link #canWriteAlone}. */
  public static Optional<NoteChange> whileWritingAlone(StoredNotes notes) {
    return notes.first().listsMembers()
        ? Optional.of(new NoteChange.First(StoredWitness.NONE))
        : Optional.empty();
  }

  static boolean isSafeMinimum(int minimum) {
    return minimum >= SAFE_MINIMUM;
  }
}
