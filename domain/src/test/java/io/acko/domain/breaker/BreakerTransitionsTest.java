package io.acko.domain.breaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.acko.domain.breaker.CircuitBreakerEvent.Failed;
import io.acko.domain.breaker.CircuitBreakerEvent.HalfOpened;
import io.acko.domain.breaker.CircuitBreakerEvent.Opened;
import io.acko.domain.breaker.CircuitBreakerEvent.Recovered;
import io.acko.domain.breaker.CircuitBreakerEvent.Reset;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The transition table of the circuit breaker. */
class BreakerTransitionsTest {
  private static final Instant T0 = Instant.parse("2026-06-01T12:00:00Z");
  private static final CircuitBreakerConfig CONFIG = CircuitBreakerConfig.DEFAULT;
  private static final ReconcileInputHash SAME = new ReconcileInputHash("same");
  private static final ReconcileInputHash OTHER = new ReconcileInputHash("other");
  private static final ForceRetryAnnotation FORCE =
      new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true");
  private static final Failure PERMANENT =
      new Failure.InvalidSpec(
          List.of(
              new ValidationFinding("size", Severity.ERROR, "spec.size", "9", "is 9", "use 8")));
  private static final Failure TRANSIENT =
      new Failure.Rejected(FailureReason.API_SERVER_ERROR, "500");

  /** An input to the breaker, which yields the next state and its events. */
  private interface Input
      extends java.util.function.Function<CircuitBreaker, CircuitBreakerTransition> {}

  static Stream<Arguments> rows() {
    return Stream.of(
        row("closed, success", closed(0), success(), "Closed 0", List.of()),
        row(
            "closed with failures, success",
            closed(3),
            success(),
            "Closed 0",
            List.of(Recovered.class)),
        row(
            "closed, first transient",
            closed(0),
            failure(TRANSIENT),
            "Closed 1",
            List.of(Failed.class)),
        row("closed, transient again", closed(1), failure(TRANSIENT), "Closed 2", List.of()),
        row("closed, ninth transient", closed(8), failure(TRANSIENT), "Closed 9", List.of()),
        row(
            "closed, tenth transient",
            closed(9),
            failure(TRANSIENT),
            "Open ConsecutiveFailures +4m",
            List.of(Opened.class)),
        row(
            "closed, permanent",
            closed(0),
            failure(PERMANENT),
            "Open PermanentError +30m",
            List.of(Opened.class)),
        row(
            "closed with failures, permanent",
            closed(4),
            failure(PERMANENT),
            "Open PermanentError +30m",
            List.of(Opened.class)),
        row("open, before the trial", open(), request(SAME, false, 29), "Denied +30m", List.of()),
        row(
            "open, trial time",
            open(),
            request(SAME, false, 30),
            "HalfOpen",
            List.of(HalfOpened.class)),
        row(
            "open, input changed",
            open(),
            request(OTHER, false, 1),
            "Closed 0",
            List.of(Reset.class)),
        row("open, forced", open(), request(SAME, true, 1), "Closed 0", List.of(Reset.class)),
        row(
            "closed in backoff, same input",
            closed(3),
            request(SAME, false, 0),
            "Denied +4s",
            List.of()),
        row(
            "closed in backoff, input changed",
            closed(3),
            request(OTHER, false, 0),
            "Closed 0",
            List.of()),
        row("closed in backoff, forced", closed(3), request(SAME, true, 0), "Closed 0", List.of()),
        row("half open, success", halfOpen(), success(), "Closed 0", List.of(Reset.class)),
        row(
            "half open, transient",
            halfOpen(),
            failure(TRANSIENT),
            "Open ConsecutiveFailures +4m",
            List.of()),
        row(
            "half open, permanent",
            halfOpen(),
            failure(PERMANENT),
            "Open PermanentError +60m",
            List.of()),
        row(
            "open after transient failures, before the trial",
            openTransiently(0),
            request(SAME, false, 4),
            "Denied +4m",
            List.of()),
        row(
            "open after transient failures, first trial",
            openTransiently(0),
            request(SAME, false, 5),
            "HalfOpen",
            List.of(HalfOpened.class)),
        row(
            "open after transient failures, later trial",
            openTransiently(1),
            request(SAME, false, 5),
            "HalfOpen",
            List.of()),
        row(
            "open after transient failures, clock set back",
            openTransiently(1),
            request(SAME, false, -10),
            "HalfOpen",
            List.of()),
        row(
            "open after transient failures, transient",
            openTransiently(7),
            failure(TRANSIENT),
            "Open ConsecutiveFailures +4m",
            List.of()),
        row(
            "open after transient failures, permanent",
            openTransiently(7),
            failure(PERMANENT),
            "Open PermanentError +30m",
            List.of(Opened.class)),
        row(
            "closed in backoff, clock set back",
            closed(3),
            request(SAME, false, -10),
            "Closed 3",
            List.of()),
        row(
            "half open, second request",
            halfOpen(),
            request(SAME, false, 31),
            "HalfOpen",
            List.of()),
        row(
            "half open, input changed",
            halfOpen(),
            request(OTHER, false, 31),
            "Closed 0",
            List.of(Reset.class)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  @Tag("F003")
  void followsTheTransitionTable(
      String name, CircuitBreaker from, Input input, String expected, List<Class<?>> events) {
    CircuitBreakerTransition transition = input.apply(from);
    assertThat(transition.events().stream().map(Object::getClass).toList())
        .describedAs(name)
        .isEqualTo(events);
    assertThat(describe(transition.next(), input)).describedAs(name).isEqualTo(expected);
  }

  private static String describe(CircuitBreaker breaker, Input input) {
    if (input instanceof PermitRequest request && request.deniedUntil().isPresent()) {
      return "Denied " + since(request.deniedUntil().get());
    }
    return switch (breaker.state()) {
      case BreakerClosedState closed -> "Closed " + closed.failures();
      case BreakerOpenState open -> "Open " + open.cause().text() + " " + since(open.nextTrial());
      case BreakerHalfOpenState _ -> "HalfOpen";
    };
  }

  private static String since(Instant time) {
    Duration wait = Duration.between(T0, time);
    return wait.toMinutes() > 0 ? "+" + wait.toMinutes() + "m" : "+" + wait.toSeconds() + "s";
  }

  private static Arguments row(
      String name, CircuitBreaker from, Input input, String expected, List<Class<?>> events) {
    return arguments(name, from, input, expected, events);
  }

  private static CircuitBreaker closed(int failures) {
    return failures == 0
        ? new CircuitBreaker(BreakerClosedState.CLEAN, SAME, 0)
        : new CircuitBreaker(
            BreakerClosedState.after(
                failures,
                Optional.of(T0.plusSeconds(4)),
                Set.of(FailureReason.API_SERVER_ERROR),
                "500"),
            SAME,
            0);
  }

  private static CircuitBreaker open() {
    return closed(0).failed(SAME, PERMANENT, T0, CONFIG).next();
  }

  private static CircuitBreaker openTransiently(int failedTrials) {
    CircuitBreaker breaker = closed(9);
    for (int i = 0; i <= failedTrials; i++) {
      breaker = breaker.failed(SAME, TRANSIENT, T0, CONFIG).next();
    }
    return breaker;
  }

  private static CircuitBreaker halfOpen() {
    UnaryOperator<CircuitBreaker> trial =
        breaker ->
            breaker
                .permit(SAME, Optional.empty(), T0.plus(CONFIG.openDuration()), CONFIG)
                .breaker();
    return trial.apply(open());
  }

  private static Input success() {
    return CircuitBreaker::succeeded;
  }

  private static Input failure(Failure failure) {
    return breaker -> breaker.failed(SAME, failure, T0, CONFIG);
  }

  private static Input request(ReconcileInputHash input, boolean force, int minutes) {
    return new PermitRequest(input, force, T0.plus(Duration.ofMinutes(minutes)));
  }

  /** Requests a permit and records a denial. */
  private static final class PermitRequest implements Input {
    private final ReconcileInputHash input;
    private final boolean force;
    private final Instant at;
    private Optional<Instant> deniedUntil = Optional.empty();

    PermitRequest(ReconcileInputHash input, boolean force, Instant at) {
      this.input = input;
      this.force = force;
      this.at = at;
    }

    @Override
    public CircuitBreakerTransition apply(CircuitBreaker breaker) {
      CircuitBreakerDecision permit =
          breaker.permit(input, force ? Optional.of(FORCE) : Optional.empty(), at, CONFIG);
      deniedUntil =
          permit instanceof CircuitBreakerDecision.Deny deny
              ? Optional.of(deny.until())
              : Optional.empty();
      return permit.transition();
    }

    Optional<Instant> deniedUntil() {
      return deniedUntil;
    }
  }
}
