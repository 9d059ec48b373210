package io.acko.domain.spec;

import io.acko.domain.breaker.Backoff;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code spec.circuitBreaker}, which overrides the operator's settings. Invalid values are ignored.
 *
 * <p>A delay below its minimum is raised to the minimum. All clusters share the operator and its
 * requests to the API server, so a cluster that retries without a pause would delay the other
 * clusters.
 */
public record CircuitBreakerOverrides(
    Optional<Integer> threshold,
    Optional<Duration> initialBackoff,
    Optional<Duration> maxBackoff,
    Optional<Duration> openDuration,
    Optional<Duration> maxOpenDuration) {

  /** The minimum of {@code initialBackoff}. */
  public static final Duration MIN_INITIAL_BACKOFF = Duration.ofSeconds(1);

  /**
   * The minimum of the other delays. It is higher, because a failing cluster can retry at these
   * intervals indefinitely.
   */
  public static final Duration MIN_REPEATED_DELAY = Duration.ofSeconds(30);

  private static final Pattern DURATION =
      Pattern.compile("(?:(\\d{1,6})h)?(?:(\\d{1,6})m)?(?:(\\d{1,6})s)?(?:(\\d{1,6})ms)?");

  public static CircuitBreakerOverrides read(JsonObject breaker) {
    return new CircuitBreakerOverrides(
        breaker.integer("failureThreshold").filter(count -> count > 0),
        breaker.text("initialBackoff").flatMap(CircuitBreakerOverrides::duration),
        breaker.text("maxBackoff").flatMap(CircuitBreakerOverrides::duration),
        breaker.text("openDuration").flatMap(CircuitBreakerOverrides::duration),
        breaker.text("maxOpenDuration").flatMap(CircuitBreakerOverrides::duration));
  }

  public CircuitBreakerConfig applyTo(CircuitBreakerConfig operator) {
    Duration initial =
        atLeast(MIN_INITIAL_BACKOFF, initialBackoff).orElse(operator.backoff().initial());
    Duration cap = atLeast(MIN_REPEATED_DELAY, maxBackoff).orElse(operator.backoff().cap());
    return new CircuitBreakerConfig(
        threshold.orElse(operator.threshold()),
        new Backoff(initial, cap.compareTo(initial) < 0 ? initial : cap),
        atLeast(MIN_REPEATED_DELAY, openDuration).orElse(operator.openDuration()),
        atLeast(MIN_REPEATED_DELAY, maxOpenDuration).orElse(operator.maxOpenDuration()));
  }

  private static Optional<Duration> atLeast(Duration minimum, Optional<Duration> delay) {
    return delay.map(given -> given.compareTo(minimum) < 0 ? minimum : given);
  }

  /** Parses {@code 1h30m}, {@code 45s} or {@code 500ms}; empty for zero and for invalid input. */
  public static Optional<Duration> duration(String text) {
    Matcher form = DURATION.matcher(text);
    if (text.isEmpty() || !form.matches()) {
      return Optional.empty();
    }
    Duration sum =
        Duration.ofHours(part(form, 1))
            .plusMinutes(part(form, 2))
            .plusSeconds(part(form, 3))
            .plusMillis(part(form, 4));
    return sum.isZero() ? Optional.empty() : Optional.of(sum);
  }

  private static long part(Matcher form, int group) {
    String digits = form.group(group);
    return digits == null ? 0 : Long.parseLong(digits);
  }
}
