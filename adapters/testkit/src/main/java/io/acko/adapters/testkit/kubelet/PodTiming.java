package io.acko.adapters.testkit.kubelet;

import java.time.Duration;

/**
 * The delays of a simulated Kubernetes node.
 *
 * @param start from binding until the containers run
 * @param ready from running until ready
 * @param longestGrace the upper limit of the termination grace period
 * @param backoff the delay before the second restart of a container. The first restart is
 *     immediate. Each later restart doubles the delay, up to 32 times this value
 * @param recheck how often the kubelet checks a ready pod for injected faults ({@link PodHooks})
 *     and for the loss of its node. A change of the Pod object is handled at once
 */
public record PodTiming(
    Duration start, Duration ready, Duration longestGrace, Duration backoff, Duration recheck) {

  private static final int MOST_DOUBLINGS = 5;

  /** Returns short delays that still let tests observe intermediate states. */
  public static PodTiming quick() {
    return new PodTiming(
        Duration.ofMillis(200),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofMillis(100));
  }

  public PodTiming withRecheck(Duration interval) {
    return new PodTiming(start, ready, longestGrace, backoff, interval);
  }

  Duration backoffAfter(int restarts) {
    return restarts == 0
        ? Duration.ZERO
        : backoff.multipliedBy(1L << Math.min(restarts - 1, MOST_DOUBLINGS));
  }
}
