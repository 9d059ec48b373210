package io.acko.domain.breaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Invariants of the circuit breaker. Each repetition runs one seeded random sequence. */
class BreakerPropertiesTest {
  private static final Instant T0 = Instant.parse("2026-06-01T12:00:00Z");
  private static final int STEPS = 300;

  private Random random = new Random(0);
  private Instant now = T0;
  private CircuitBreaker breaker = CircuitBreaker.NEW;
  private ReconcileInputHash input = new ReconcileInputHash("0");

  @RepeatedTest(200)
  void keepsItsInvariantsForRandomSequences(RepetitionInfo repetition) {
    random = new Random(repetition.getCurrentRepetition());
    CircuitBreakerConfig config = config();
    for (int i = 0; i < STEPS; i++) {
      now = now.plusSeconds(random.nextInt(3000));
      boolean changed = random.nextInt(20) == 0;
      input = changed ? new ReconcileInputHash(String.valueOf(i)) : input;
      boolean forced = random.nextInt(25) == 0;
      CircuitBreakerDecision permit = breaker.permit(input, force(forced), now, config);
      if (permit instanceof CircuitBreakerDecision.Deny deny) {
        assertThat(forced || changed)
            .describedAs("denied despite a forced retry or changed input")
            .isFalse();
        assertThat(deny.until()).isAfter(now).isBeforeOrEqualTo(now.plus(config.maxOpenDuration()));
        assertThat(deny.breaker()).isEqualTo(breaker);
      } else {
        attempt(permit, config);
      }
    }
  }

  @RepeatedTest(50)
  void recordsTheSameResultWithOrWithoutAPermit(RepetitionInfo repetition) {
    random = new Random(repetition.getCurrentRepetition());
    CircuitBreakerConfig config = config();
    for (int i = 0; i < STEPS; i++) {
      now = now.plusSeconds(random.nextInt(3000));
      input = random.nextInt(10) == 0 ? new ReconcileInputHash(String.valueOf(i)) : input;
      CircuitBreaker asked = breaker.permit(input, Optional.empty(), now, config).breaker();
      if (random.nextInt(5) == 0) {
        breaker = breaker.succeeded().next();
        assertThat(breaker).isEqualTo(asked.succeeded().next());
        continue;
      }
      Failure failure = failure();
      breaker = breaker.failed(input, failure, now, config).next();
      assertThat(breaker).isEqualTo(asked.failed(input, failure, now, config).next());
      assertThat(breaker.permit(input, Optional.empty(), now, config))
          .isInstanceOf(CircuitBreakerDecision.Deny.class);
    }
  }

  private void attempt(CircuitBreakerDecision permit, CircuitBreakerConfig config) {
    CircuitBreaker trying = permit.breaker();
    int draw = random.nextInt(4);
    if (draw == 0) {
      breaker = trying.succeeded().next();
      assertThat(breaker.isClean()).isTrue();
      return;
    }
    if (draw == 1) {
      // A conflict or a wait records no result, so the attempt must be permitted again.
      CircuitBreakerDecision again = trying.permit(input, Optional.empty(), now, config);
      assertThat(again).hasSameClassAs(permit);
      assertThat(again.breaker()).isEqualTo(trying);
      breaker = trying;
      return;
    }
    Failure failure = failure();
    CircuitBreaker after = trying.failed(input, failure, now, config).next();
    assertThat(after.state().failures()).isGreaterThan(0);
    if (failure.kind() == FailureKind.PERMANENT || permit instanceof CircuitBreakerDecision.Trial) {
      assertThat(after.state()).isInstanceOf(BreakerOpenState.class);
    }
    if (after.state() instanceof BreakerOpenState open) {
      assertThat(open.nextTrial())
          .isAfter(now)
          .isBeforeOrEqualTo(now.plus(config.maxOpenDuration()));
      if (failure.kind() == FailureKind.TRANSIENT) {
        Duration cap = config.backoff().cap();
        assertThat(Duration.between(now, open.nextTrial()))
            .isBetween(cap.multipliedBy(9).dividedBy(10), cap);
      }
      assertThat(open.since()).isBeforeOrEqualTo(now);
      assertThat(open.failures()).isGreaterThanOrEqualTo(trying.state().failures());
    }
    breaker = after;
  }

  @RepeatedTest(50)
  @Tag("B082")
  @Tag("B083")
  @Tag("F001")
  void neverStaysOpenOnceTheCauseIsGone(RepetitionInfo repetition) {
    random = new Random(repetition.getCurrentRepetition());
    CircuitBreakerConfig config = config();
    int failures = random.nextInt(1, 60);
    for (int i = 0; i < failures; i++) {
      now = now.plus(config.maxOpenDuration());
      breaker =
          breaker
              .permit(input, Optional.empty(), now, config)
              .breaker()
              .failed(input, failure(), now, config)
              .next();
    }
    // The clock may even have been wrong when the state was written.
    now = random.nextBoolean() ? now.minus(Duration.ofDays(400)) : now;
    Instant deadline = now.plus(config.maxOpenDuration());
    CircuitBreakerDecision permit = breaker.permit(input, Optional.empty(), deadline, config);
    assertThat(permit).isNotInstanceOf(CircuitBreakerDecision.Deny.class);
    assertThat(permit.breaker().succeeded().next().isClean()).isTrue();
  }

  @Test
  void permanentFailureOpensImmediatelyAtAnyThreshold() {
    for (int threshold = 1; threshold <= 100; threshold++) {
      CircuitBreakerConfig config =
          new CircuitBreakerConfig(
              threshold,
              CircuitBreakerConfig.DEFAULT.backoff(),
              Duration.ofMinutes(30),
              Duration.ofHours(4));
      CircuitBreaker after =
          CircuitBreaker.NEW
              .failed(
                  input,
                  new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "422"),
                  T0,
                  config)
              .next();
      assertThat(after.state()).isInstanceOf(BreakerOpenState.class);
      assertThat(after.state().failures()).isGreaterThanOrEqualTo(threshold);
    }
  }

  @Test
  void countersDoNotOverflow() {
    CircuitBreaker full =
        new CircuitBreaker(
            BreakerClosedState.after(Integer.MAX_VALUE, Optional.empty(), Set.of(), ""),
            input,
            Integer.MAX_VALUE);
    Failure failure = new Failure.Unexpected("e");
    CircuitBreaker open = full.failed(input, failure, T0, CircuitBreakerConfig.DEFAULT).next();
    CircuitBreaker again = open.failed(input, failure, T0, CircuitBreakerConfig.DEFAULT).next();
    for (CircuitBreaker breaker : List.of(open, again)) {
      assertThat(breaker.state()).isInstanceOf(BreakerOpenState.class);
      assertThat(breaker.state().failures()).isPositive();
      assertThat(breaker.openCount()).isPositive();
    }
  }

  @Test
  void spreadsTheResetsAfterAnUpgrade() {
    CircuitBreakerConfig config = CircuitBreakerConfig.DEFAULT;
    Failure invalid = new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "invalid");
    List<Long> seconds = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      ReconcileInputHash former = ReconcileInputHash.of("uid-" + i, 1, "", "1.0");
      ReconcileInputHash current = ReconcileInputHash.of("uid-" + i, 1, "", "1.1");
      CircuitBreaker open =
          new CircuitBreaker(BreakerClosedState.CLEAN, former, 0)
              .failed(former, invalid, T0, config)
              .next();
      CircuitBreaker scheduled = open.afterUpgrade(former, current, T0);
      Instant reset = ((BreakerOpenState) scheduled.state()).nextTrial();
      seconds.add(Duration.between(T0, reset).toSeconds());

      assertThat(scheduled.permit(current, Optional.empty(), reset.minusMillis(1), config))
          .isInstanceOf(CircuitBreakerDecision.Deny.class);
      assertThat(scheduled.permit(current, Optional.empty(), reset, config).breaker().isClean())
          .isTrue();
      assertThat(
              scheduled
                  .permit(
                      ReconcileInputHash.of("uid-" + i, 2, "", "1.1"), Optional.empty(), T0, config)
                  .breaker()
                  .isClean())
          .isTrue();
    }
    assertThat(seconds).allMatch(delay -> delay >= 0 && delay < 60);
    assertThat(Set.copyOf(seconds)).hasSizeGreaterThan(40);
  }

  @Test
  void reportsEachFailureReasonOnce() {
    CircuitBreaker current = CircuitBreaker.NEW;
    int events = 0;
    FailureReason[] reasons = {
      FailureReason.TIMEOUT, FailureReason.FORBIDDEN, FailureReason.TIMEOUT, FailureReason.FORBIDDEN
    };
    for (FailureReason reason : reasons) {
      CircuitBreakerTransition transition =
          current.failed(
              input, new Failure.Rejected(reason, "x"), T0, CircuitBreakerConfig.DEFAULT);
      events += transition.events().size();
      current = transition.next();
    }
    assertThat(events).isEqualTo(2);
  }

  @Test
  void doublesTheTrialDelayOfAPermanentFailureUpToFourHours() {
    Failure failure = new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "x");
    CircuitBreaker current =
        CircuitBreaker.NEW.failed(input, failure, T0, CircuitBreakerConfig.DEFAULT).next();
    Instant at = T0;
    long[] minutes = {30, 60, 120, 240, 240};
    for (long wait : minutes) {
      BreakerOpenState open = (BreakerOpenState) current.state();
      assertThat(Duration.between(at, open.nextTrial()).toMinutes()).isEqualTo(wait);
      at = open.nextTrial();
      current =
          current
              .permit(current.input(), Optional.empty(), at, CircuitBreakerConfig.DEFAULT)
              .breaker();
      current = current.failed(input, failure, at, CircuitBreakerConfig.DEFAULT).next();
    }
    assertThat(((BreakerOpenState) current.state()).since()).isEqualTo(T0);
  }

  private CircuitBreakerConfig config() {
    return new CircuitBreakerConfig(
        random.nextInt(1, 15),
        new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(random.nextInt(1, 600))),
        Duration.ofMinutes(random.nextInt(5, 60)),
        Duration.ofHours(random.nextInt(1, 8)));
  }

  private Failure failure() {
    FailureReason[] reasons = FailureReason.values();
    return new Failure.Rejected(reasons[random.nextInt(reasons.length)], "seeded");
  }

  private static Optional<ForceRetryAnnotation> force(boolean requested) {
    return requested
        ? Optional.of(new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true"))
        : Optional.empty();
  }
}
