package io.acko.application.plan;

import java.util.List;

/**
 * The final effect of a change on one pod.
 *
 * @param why the reasons, one clause each
 */
public record PodImpact(String pod, int rack, Action fate, List<String> why) {
  public PodImpact {
    why = List.copyOf(why);
  }

  /** What happens to the pod, from least to most disruptive. */
  public enum Action {
    /** The pod is not affected. */
    STAYS,
    /** The pod is created. */
    MADE,
    /** The Aerospike node is reconfigured without a restart. */
    LIVE,
    /** The pod stops for hibernation and keeps its PVCs. */
    SLEEPS,
    /** The pod is recreated. */
    RESTART,
    /** The pod is removed, with its replicas of the data. */
    REMOVED
  }
}
