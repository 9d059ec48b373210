package io.acko.domain.admission.rules;

import io.acko.domain.spec.CircuitBreakerOverrides;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates {@code spec.circuitBreaker}. */
final class CircuitBreakerRules {
  private static final String BREAKER = "spec.circuitBreaker.";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "breaker-time-malformed",
              BREAKER + "*",
              "'{}' is not a positive duration",
              "use a value such as 45s, 5m or 1h30m",
              FieldCheck.ifNotDuration()
                  .in(
                      input -> Stream.of(breaker(input)),
                      "initialBackoff",
                      "maxBackoff",
                      "openDuration",
                      "maxOpenDuration")),
          ValidationRule.error(
              "breaker-times-inverted",
              BREAKER + "*",
              "{} is longer than {} ({})",
              "reduce this value or raise the maximum",
              input ->
                  Stream.concat(
                      inverted(input, "initialBackoff", "maxBackoff"),
                      inverted(input, "openDuration", "maxOpenDuration"))),
          ValidationRule.warning(
              "breaker-time-too-short",
              BREAKER + "*",
              "{} is below the minimum, so the operator uses {}",
              "raise this value to the minimum, or remove it",
              input ->
                  Stream.concat(
                      below(CircuitBreakerOverrides.MIN_INITIAL_BACKOFF, input, "initialBackoff"),
                      below(
                          CircuitBreakerOverrides.MIN_REPEATED_DELAY,
                          input,
                          "maxBackoff",
                          "openDuration",
                          "maxOpenDuration"))));

  private CircuitBreakerRules() {}

  private static SpecField breaker(ValidationInput input) {
    return input.spec().at("circuitBreaker");
  }

  private static Optional<Duration> time(SpecField field) {
    return field.text().flatMap(CircuitBreakerOverrides::duration);
  }

  private static Stream<RuleMatch> below(Duration minimum, ValidationInput input, String... names) {
    return Stream.of(names)
        .map(name -> breaker(input).at(name))
        .filter(field -> time(field).filter(given -> given.compareTo(minimum) < 0).isPresent())
        .map(field -> field.invalid(minimum.toSeconds() + "s"));
  }

  private static Stream<RuleMatch> inverted(ValidationInput input, String shorter, String longer) {
    SpecField first = breaker(input).at(shorter);
    SpecField second = breaker(input).at(longer);
    Optional<Duration> bound = time(second);
    return time(first)
        .filter(one -> bound.filter(other -> one.compareTo(other) > 0).isPresent())
        .map(_ -> first.invalid(longer, second.text().orElse("")))
        .stream();
  }
}
