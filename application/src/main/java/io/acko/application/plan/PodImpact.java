package io.acko.application.plan;

import java.util.List;

/**
 * The effect of a change on one pod. A pod can have two effects in sequence: for example, it is
 * restarted and then stopped for hibernation.
 *
 * @param why the reasons, one clause each
 */
public record PodImpact(String pod, Action action, List<String> why) {
  public PodImpact {
    why = List.copyOf(why);
  }

  /** Returns whether the pod's server stops. */
  public boolean stops() {
    return switch (action) {
      case UNCHANGED, CREATE, RECONFIGURE -> false;
      case HIBERNATE, RESTART, REMOVE -> true;
    };
  }

  /** What happens to the pod, from least to most disruptive. */
  public enum Action {
    /** The pod is not affected. */
    UNCHANGED,
    /** The pod is created. */
    CREATE,
    /** The Aerospike node is reconfigured without a restart. */
    RECONFIGURE,
    /** The pod stops for hibernation and keeps its PVCs. */
    HIBERNATE,
    /** The pod is recreated. */
    RESTART,
    /** The pod is removed, with its replicas of the data. */
    REMOVE
  }
}
