package io.acko.domain.status;

import io.acko.domain.spec.OperationKind;
import java.util.Optional;
import java.util.stream.Stream;

/** Why the operator restarts a pod. All names but the last three come from ACKO. */
public enum RestartReason {
  IMAGE_CHANGED("ImageChanged"),
  CONFIG_CHANGED("ConfigChanged"),
  POD_SPEC_CHANGED("PodSpecChanged"),
  MANUAL_RESTART("ManualRestart"),
  WARM_RESTART("WarmRestart"),
  NODE_BLOCKED("NodeBlocked"),
  NODE_GONE("NodeGone"),
  NODE_LOST("NodeLost");

  private final String text;

  RestartReason(String text) {
    this.text = text;
  }

  /** Returns the name used in the Kubernetes API. */
  public String text() {
    return text;
  }

  public static Optional<RestartReason> of(String text) {
    return Stream.of(values()).filter(reason -> reason.text.equals(text)).findFirst();
  }

  /** The reason of the restarts that an on-demand operation causes. */
  public static RestartReason of(OperationKind kind) {
    return switch (kind) {
      case POD_RESTART -> MANUAL_RESTART;
      case WARM_RESTART -> WARM_RESTART;
    };
  }
}
