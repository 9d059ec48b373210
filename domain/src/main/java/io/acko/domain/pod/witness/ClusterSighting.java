package io.acko.domain.pod.witness;

import java.time.Duration;
import java.util.Optional;

/**
 * The last cluster in which a pod has seen its own server.
 *
 * @param key empty until the pod has seen one
 * @param changedAt when the server was last seen in another cluster or in none, by the agent's
 *     clock
 */
public record ClusterSighting(Optional<String> key, int size, Optional<Duration> changedAt) {
  public static final ClusterSighting NONE =
      new ClusterSighting(Optional.empty(), 0, Optional.empty());

  /**
   * A delete that times out this close to a change of the cluster is attributed to that change.
   * With the usual heartbeat settings, the servers notice a departure within 2 to 6 s.
   */
  public static final Duration CHANGE_WINDOW = Duration.ofSeconds(10);

  /** Returns whether the key, which is empty for a server without a cluster, is the same. */
  public boolean isStill(Optional<String> present) {
    return present.isPresent() && present.equals(key);
  }

  /** Returns the first sighting of a restarted agent. It shows no change, so it excuses nothing. */
  public static ClusterSighting resumed(String key, int size) {
    return new ClusterSighting(Optional.of(key), size, Optional.empty());
  }

  public ClusterSighting joined(String newKey, int newSize, Duration now) {
    return new ClusterSighting(Optional.of(newKey), newSize, Optional.of(now));
  }

  /**
   * A server without a cluster accepts no new writes, so its last cluster stays the one to name.
   */
  public ClusterSighting lost(Duration now) {
    return new ClusterSighting(key, size, Optional.of(now));
  }

  static boolean isRecent(Optional<Duration> time, Duration now) {
    return time.filter(then -> now.minus(then).compareTo(CHANGE_WINDOW) <= 0).isPresent();
  }
}
