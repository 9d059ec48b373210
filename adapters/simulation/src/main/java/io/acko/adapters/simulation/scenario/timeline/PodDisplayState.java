package io.acko.adapters.simulation.scenario.timeline;

import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.adapters.simulation.kubernetes.StoredObject;

/** The state of a pod as shown in the report. */
public enum PodDisplayState {
  /** Not scheduled yet. */
  WAITING("pending"),
  STARTING("starting"),
  READY("ready"),
  /** The server container has exited and will be restarted. */
  FAILING("crashed"),
  LEAVING("terminating"),
  /** The pod's Kubernetes node is unreachable. */
  LOST("unreachable");

  private final String text;

  PodDisplayState(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  static PodDisplayState of(StoredObject pod) {
    PodState state = pod.pod();
    if (state.nodeUnreachable()) {
      return LOST;
    }
    if (pod.terminating()) {
      return LEAVING;
    }
    if (state.node().isEmpty()) {
      return WAITING;
    }
    if (!state.waitingReason().isEmpty()) {
      return FAILING;
    }
    return state.ready() ? READY : STARTING;
  }
}
