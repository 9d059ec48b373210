package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifNotInRange;

import io.acko.domain.spec.CircuitBreakerOverrides;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** When retries stop for this cluster. */
final class CircuitBreakerRules {
  private static final String BREAKER = "spec.circuitBreaker.";
  private static final int MOST_FAILURES = 100;

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "breaker-threshold-out-of-range",
              BREAKER + "failureThreshold",
              "'{}' is no number of failures from 1 to 100",
              "write 10, or remove it",
              ifNotInRange(1, MOST_FAILURES)),
          ValidationRule.refusing(
              "breaker-time-malformed",
              BREAKER + "*",
              "'{}' is no length of time above zero",
              "write such as 45s, 5m or 1h30m",
              ifField(field -> field.isPresent() && time(field).isEmpty())
                  .in(
                      subject -> Stream.of(breaker(subject)),
                      "initialBackoff",
                      "maxBackoff",
                      "openDuration",
                      "maxOpenDuration")),
          ValidationRule.refusing(
              "breaker-times-inverted",
              BREAKER + "*",
              "is {}, longer than {}, which is {}",
              "write a shorter one, or make the other longer",
              subject ->
                  Stream.concat(
                      inverted(subject, "initialBackoff", "maxBackoff"),
                      inverted(subject, "openDuration", "maxOpenDuration"))));

  private CircuitBreakerRules() {}

  private static SpecField breaker(ValidationInput subject) {
    return subject.spec().at("circuitBreaker");
  }

  private static Optional<Duration> time(SpecField part) {
    return part.text().flatMap(CircuitBreakerOverrides::duration);
  }

  private static Stream<RuleMatch> inverted(
      ValidationInput subject, String shorter, String longer) {
    SpecField first = breaker(subject).at(shorter);
    SpecField second = breaker(subject).at(longer);
    Optional<Duration> bound = time(second);
    return time(first)
        .filter(one -> bound.filter(other -> one.compareTo(other) > 0).isPresent())
        .map(_ -> first.spot(longer, second.text().orElse("")))
        .stream();
  }
}
