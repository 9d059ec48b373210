package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.json.JsonDigest;
import java.time.Duration;

/**
 * An exponential backoff that doubles from {@code initial} up to {@code cap}.
 *
 * <p>Jitter spreads out clusters that failed together. It is derived from a seed and the failure
 * count, so a reconcile stays a pure function and a restarted operator computes the same delay.
 */
@PublicApi
public record Backoff(Duration initial, Duration cap) {

  /** The maximum jitter in either direction, as a fraction of the delay. */
  public static final double JITTER = 0.1;

  private static final int MAX_DOUBLINGS = 40;

  public Backoff {
    if (initial.isNegative() || initial.isZero() || cap.compareTo(initial) < 0) {
      throw new IllegalArgumentException(
          "Expected 0 < initial <= cap, but got " + initial + ", " + cap);
    }
  }

  /**
   * Returns the delay without jitter after the given number of consecutive failures (at least 1).
   */
  public Duration nominal(int failures) {
    int doublings = Math.clamp(failures - 1L, 0, MAX_DOUBLINGS);
    // Return the cap directly if so many doublings could overflow a long.
    return doublings >= Long.numberOfLeadingZeros(Math.max(1, initial.toMillis())) - 1
        ? cap
        : min(initial.multipliedBy(1L << doublings), cap);
  }

  /** Returns the delay within ±{@link #JITTER} of {@link #nominal}, and never above the cap. */
  public Duration jittered(int failures, String seed) {
    long nominal = nominal(failures).toMillis();
    return min(scaled(nominal, 1 + jitter(failures, seed)), cap);
  }

  /** Returns the cap, shortened by up to {@link #JITTER}. */
  Duration jitteredCap(int failures, String seed) {
    return scaled(cap.toMillis(), 1 - Math.abs(jitter(failures, seed)));
  }

  private static double jitter(int failures, String seed) {
    long draw = Long.parseLong(JsonDigest.of(seed + failures).substring(0, 8), 16);
    return (2.0 * draw / 0xFFFFFFFFL - 1.0) * JITTER;
  }

  private static Duration scaled(long millis, double factor) {
    return Duration.ofMillis(Math.max(1, Math.round(millis * factor)));
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
