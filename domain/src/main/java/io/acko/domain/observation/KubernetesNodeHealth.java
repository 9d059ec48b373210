package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Timestamps;
import java.time.Instant;
import java.util.Optional;

/**
 * The health of a Kubernetes node.
 *
 * @param since when its condition Ready last changed
 * @param outOfService whether it has the taint with which an administrator confirms that the
 *     machine is shut down
 */
public record KubernetesNodeHealth(
    String name, State state, Optional<Instant> since, boolean outOfService) {
  /** The taint of a non-graceful node shutdown. */
  public static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

  /** The state of the kubelet according to the Node object. */
  public enum State {
    READY,
    /** The kubelet reports that it cannot run pods. */
    NOT_READY,
    /** The kubelet does not report. Its containers may still run. */
    UNREACHABLE,
    /** The Node object does not exist. The machine may still be running. */
    DELETED
  }

  /** Reads a Node object. A node whose kubelet has never reported counts as not ready. */
  public static KubernetesNodeHealth read(JsonObject node) {
    JsonObject ready =
        node.objects("status", "conditions")
            .filter(one -> one.has("type", "Ready"))
            .findFirst()
            .orElse(JsonObject.EMPTY);
    String status = ready.text("status").orElse("");
    return new KubernetesNodeHealth(
        node.text("metadata", "name").orElse(""),
        status.equals("True")
            ? State.READY
            : status.equals("Unknown") ? State.UNREACHABLE : State.NOT_READY,
        ready.text("lastTransitionTime").flatMap(Timestamps::parse),
        node.objects("spec", "taints").anyMatch(taint -> taint.has("key", OUT_OF_SERVICE)));
  }

  /** Returns the health of a node whose Node object does not exist. */
  public static KubernetesNodeHealth deleted(String name) {
    return new KubernetesNodeHealth(
        name, State.DELETED, Optional.empty(), /* outOfService= */ false);
  }

  /** Returns whether no kubelet reports for this node. */
  public boolean isLost() {
    return state == State.UNREACHABLE || state == State.DELETED;
  }

  /** Describes the node and its state for a message. */
  public String text() {
    return "Kubernetes node "
        + name
        + switch (state) {
          case READY -> " is Ready";
          case NOT_READY -> " is NotReady";
          case UNREACHABLE -> outOfService ? " is out of service" : " is unreachable";
          case DELETED -> " was deleted";
        };
  }
}
