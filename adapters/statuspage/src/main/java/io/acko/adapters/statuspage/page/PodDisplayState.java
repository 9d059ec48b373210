package io.acko.adapters.statuspage.page;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.status.Member;
import java.util.Locale;
import java.util.Optional;

/** The displayed state of a pod, with a symbol for users who cannot see its color. */
enum PodDisplayState {
  READY("ready", "✓"),
  STARTING("not ready", "▲"),
  TERMINATING("terminating", "▼"),
  FAILING("failing", "✕"),
  /** The kubelet has stopped reporting, so the container state is unknown. */
  LOST("no contact", "?"),
  /** The pod passes its own probe, but its server has left the cluster or does not respond. */
  MISSING("cut off", "✕"),
  UNSCHEDULED("pending", "○");

  private final String text;
  private final String symbol;

  PodDisplayState(String text, String symbol) {
    this.text = text;
    this.symbol = symbol;
  }

  static PodDisplayState of(ObservedPod pod, Optional<Member> member) {
    if (pod.terminating()) {
      return TERMINATING;
    }
    if (pod.nodeName().isEmpty()) {
      return UNSCHEDULED;
    }
    if (pod.ready()) {
      return member.filter(one -> one.isMissing() && one.pod().equals(pod.uid())).isPresent()
          ? MISSING
          : READY;
    }
    return switch (pod.server()) {
      case UNKNOWN -> LOST;
      case ENDED -> FAILING;
      case ABSENT, RUNNING, JOINING, READY -> pod.problem().isEmpty() ? STARTING : FAILING;
    };
  }

  String text() {
    return text;
  }

  String symbol() {
    return symbol;
  }

  String cssClass() {
    return "p-" + name().toLowerCase(Locale.ROOT);
  }
}
