package io.acko.domain.pod.refill;

import io.acko.domain.observation.StartupFiles;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The wait of a new pod until it may empty its storage. The operator must authorize the refill, and
 * every other Aerospike node must confirm that the cluster is still the one that the operator has
 * observed. Times count from the start of the init container.
 *
 * @param validAt when all peers last reported the cluster key of the authorization. {@link
 *     StartupFiles#REFILL_TIMEOUT} counts from this time, so migrations can take as long as needed.
 * @param reachedAt when all peers last responded, or the pod last had no command. {@link
 *     #PEER_TIMEOUT} counts from this time.
 */
public record RefillWait(Duration validAt, Duration reachedAt) {
  /** The time between two readings of the command and the peers. */
  public static final Duration PAUSE = Duration.ofSeconds(1);

  /** How long a peer may be silent before the pod starts with its stored records. */
  public static final Duration PEER_TIMEOUT = Duration.ofSeconds(30);

  /** What the init container does next. */
  public sealed interface Decision {}

  /** Reads the command and the peers again after {@link #PAUSE}. */
  public record Continue(RefillWait next, String reason) implements Decision {}

  /** Lets the server start with its stored records. */
  public record Keep(String reason) implements Decision {}

  /** Empties the storage, if the erasure rule agrees. */
  public record Empty(RefillCommand.Authorization authorization) implements Decision {}

  public static RefillWait startingAt(Duration now) {
    return new RefillWait(now, now);
  }

  /**
   * Decides after one reading.
   *
   * @param isDue whether the ConfigMap has {@link StartupFiles#REFILL_DUE}
   * @param views the views of those peers of the authorization that have responded
   */
  public Decision decide(
      RefillCommand command, boolean isDue, Map<String, PeerView> views, Duration now) {
    return switch (command) {
      case RefillCommand.Absent _ ->
          isDue
              ? new RefillWait(validAt, now).unlessExpired("waiting for the operator", now)
              : new Keep("no refill was due when the pod started");
      case RefillCommand.Refusal _ -> new Keep("the operator did not authorize a refill");
      case RefillCommand.Authorization authorization -> verify(authorization, views, now);
    };
  }

  private Decision verify(
      RefillCommand.Authorization authorization, Map<String, PeerView> views, Duration now) {
    List<String> peers = authorization.peers();
    String key = authorization.clusterKey();
    if (views.values().stream().anyMatch(view -> view.clusterSize() < peers.size())) {
      return new Keep("another Aerospike node has left the cluster");
    }
    if (views.values().stream().anyMatch(PeerView::hasSkippedRecords)) {
      return new Keep("a migration of another Aerospike node has skipped unreadable records");
    }
    List<String> silent = peers.stream().filter(peer -> !views.containsKey(peer)).toList();
    if (!silent.isEmpty()) {
      return now.minus(reachedAt).compareTo(PEER_TIMEOUT) < 0
          ? unlessExpired("waiting for " + silent.getLast() + " to respond", now)
          : new Keep(silent.getLast() + " did not respond to the pod");
    }
    if (!views.values().stream().allMatch(view -> view.clusterKey().equals(key))) {
      return new RefillWait(validAt, now)
          .unlessExpired("the cluster has changed; waiting for the operator", now);
    }
    return views.values().stream().allMatch(view -> view.stability().equals(key))
        ? new Empty(authorization)
        : new Continue(startingAt(now), "waiting for the other nodes to finish their migrations");
  }

  private Decision unlessExpired(String reason, Duration now) {
    Duration timeout = StartupFiles.REFILL_TIMEOUT;
    return now.minus(validAt).compareTo(timeout) < 0
        ? new Continue(this, reason)
        : new Keep("the pod received no valid authorization within " + timeout.toSeconds() + " s");
  }
}
