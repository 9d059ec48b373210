package io.acko.domain.pod.start;

import io.acko.domain.observation.StartupFiles;
import java.time.Duration;

/** Why a pod looks for the other servers before it starts its own. */
public enum WaitReason {
  /** The pod is new, and its init container runs. */
  NEW_POD,
  /** The pod lacks a data file. */
  EMPTIED,
  /** The pod's last server was killed before the migrations had filled it. */
  INTERRUPTED,
  /** The cluster may have recovered without this pod since its init container ran. */
  OUTDATED;

  /** Returns whether the wait is in the server's container, which a startup probe can end. */
  public boolean isWatchedByProbe() {
    return this != NEW_POD;
  }

  /**
   * Returns whether the pod stops waiting after this time. Only the wait of an interrupted pod has
   * a limit, because two such pods would wait for each other.
   */
  public boolean endsAfter(Duration waited) {
    return this == INTERRUPTED && waited.compareTo(StartupFiles.LONGEST_DELAY) >= 0;
  }
}
