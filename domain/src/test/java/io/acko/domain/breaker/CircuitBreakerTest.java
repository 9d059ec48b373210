package io.acko.domain.breaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.acko.domain.Clusters;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * When the breaker permits an attempt, and what it remembers. {@link BreakerTransitionsTest} has
 * the transitions between its states.
 */
class CircuitBreakerTest {
  private static final Instant NOW = Clusters.NOON;
  private static final CircuitBreakerConfig CONFIG = CircuitBreakerConfig.DEFAULT;
  private static final Failure INVALID =
      new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "invalid port");
  private static final Failure TIMEOUT =
      new Failure.NoResponse(FailureReason.TIMEOUT, "no response");

  private final ReconcileInputHash input = ReconcileInputHash.of("uid", 1, "", "1.0");
  private final ReconcileInputHash upgraded = ReconcileInputHash.of("uid", 1, "", "1.1");

  /** A time beyond the longest delay comes from a wrong clock or from a former setting. */
  @ParameterizedTest(name = "{0}, next attempt in {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          closed               | PT0S       | Proceed
          closed               | PT0.001S   | Deny
          closed               | PT5M       | Deny
          closed               | PT5M0.001S | Proceed
          CONSECUTIVE_FAILURES | PT0S       | Trial
          CONSECUTIVE_FAILURES | PT0.001S   | Deny
          CONSECUTIVE_FAILURES | PT5M       | Deny
          CONSECUTIVE_FAILURES | PT5M0.001S | Trial
          PERMANENT_ERROR      | PT0S       | Trial
          PERMANENT_ERROR      | PT0.001S   | Deny
          PERMANENT_ERROR      | PT4H       | Deny
          PERMANENT_ERROR      | PT4H0.001S | Trial
          """)
  void waitsUntilTheNextAttemptButNeverBeyondTheLongestDelay(
      String state, Duration remaining, String expected) {
    Instant next = NOW.plus(remaining);
    CircuitBreakerState stored =
        state.equals("closed")
            ? BreakerClosedState.after(3, Optional.of(next), Set.of(), "")
            : new BreakerOpenState(
                BreakerOpenCause.valueOf(state), FailureReason.UNEXPECTED, "", NOW, next, 10, 0);

    assertThat(permit(new CircuitBreaker(stored, input, 1), input, NOW).getClass().getSimpleName())
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0} earlier failures: {1}")
  @CsvSource({"0, 10", "9, 10", "14, 15", "2147483647, 2147483647"})
  void aPermanentFailureRaisesTheCountToAtLeastTheThreshold(int earlier, int expected) {
    CircuitBreaker before =
        new CircuitBreaker(
            BreakerClosedState.after(earlier, Optional.empty(), Set.of(), ""), input, 0);

    assertThat(fail(before, INVALID).state().failures()).isEqualTo(expected);
  }

  @Test
  void reportsEachReasonOnceUntilASuccess() {
    CircuitBreaker once = fail(CircuitBreaker.NEW, TIMEOUT);
    Failure forbidden = new Failure.Rejected(FailureReason.FORBIDDEN, "forbidden");

    assertThat(once.failed(input, TIMEOUT, NOW, CONFIG).events()).isEmpty();
    assertThat(once.failed(input, forbidden, NOW, CONFIG).events()).hasSize(1);
    assertThat(once.succeeded().next().failed(input, TIMEOUT, NOW, CONFIG).events()).hasSize(1);
  }

  @Test
  void remembersTheLastMessageUntilASuccess() {
    CircuitBreaker backingOff = fail(CircuitBreaker.NEW, TIMEOUT);
    CircuitBreaker open = fail(backingOff, INVALID);
    CircuitBreaker recovered = open.succeeded().next();

    assertThat(List.of(backingOff, open, recovered))
        .extracting(CircuitBreaker::message, CircuitBreaker::isClean)
        .containsExactly(
            tuple("no response", false), tuple("invalid port", false), tuple("", true));
  }

  @Test
  void aTrialStillShowsWhyTheBreakerOpened() {
    CircuitBreaker open = fail(CircuitBreaker.NEW, INVALID);

    CircuitBreaker trial = permit(open, input, NOW.plus(Duration.ofHours(1))).breaker();

    assertThat(trial.state()).isInstanceOf(BreakerHalfOpenState.class);
    assertThat(trial.state().failures()).isEqualTo(10);
    assertThat(trial.opening()).isPresent().isEqualTo(open.opening());
  }

  @Test
  void aTrialThatFindsAnotherPermanentFailureReportsItAndKeepsTheOpeningTime() {
    Failure other = new Failure.PodFailed(FailureReason.REJECTED_BY_AEROSPIKE, "unknown setting");

    CircuitBreakerTransition transition =
        fail(CircuitBreaker.NEW, INVALID)
            .failed(input, other, NOW.plus(Duration.ofHours(1)), CONFIG);

    assertThat(transition.events()).singleElement().isInstanceOf(CircuitBreakerEvent.Opened.class);
    assertThat(transition.next().opening().orElseThrow().since()).isEqualTo(NOW);
    assertThat(transition.next().openCount()).isEqualTo(2);
  }

  @Test
  void aFailureOfAnotherInputForgetsTheEarlierFailures() {
    CircuitBreakerTransition transition =
        fail(CircuitBreaker.NEW, INVALID).failed(upgraded, TIMEOUT, NOW, CONFIG);

    assertThat(transition.next().state().failures()).isEqualTo(1);
    assertThat(transition.events())
        .hasExactlyElementsOfTypes(
            CircuitBreakerEvent.Reset.class, CircuitBreakerEvent.Failed.class);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nothing changes         | uid   | 1 | ''  | 1.0 | false
          the resource is new     | other | 1 | ''  | 1.0 | true
          the spec changes        | uid   | 2 | ''  | 1.0 | true
          the template changes    | uid   | 1 | two | 1.0 | true
          the operator is another | uid   | 1 | ''  | 1.1 | true
          """)
  void closesWhenTheInputChanges(
      String name, String uid, long generation, String template, String version, boolean closes) {
    ReconcileInputHash current = ReconcileInputHash.of(uid, generation, template, version);

    assertThat(permit(fail(CircuitBreaker.NEW, INVALID), current, NOW).breaker().isClean())
        .isEqualTo(closes);
  }

  @Test
  void anUpgradeClosesEachOpenBreakerAtItsOwnTimeWithinAMinute() {
    List<Instant> resets = new ArrayList<>();
    for (int cluster = 0; cluster < 20; cluster++) {
      ReconcileInputHash former = ReconcileInputHash.of("uid-" + cluster, 1, "", "1.0");
      ReconcileInputHash current = ReconcileInputHash.of("uid-" + cluster, 1, "", "1.1");
      CircuitBreaker scheduled =
          CircuitBreaker.NEW
              .failed(former, INVALID, NOW, CONFIG)
              .next()
              .afterUpgrade(former, current, NOW);
      Instant reset = scheduled.opening().orElseThrow().nextTrial();
      resets.add(reset);

      assertThat(reset).isBetween(NOW, NOW.plusSeconds(60));
      assertThat(permit(scheduled, current, reset.minusMillis(1)))
          .isInstanceOf(CircuitBreakerDecision.Deny.class);
      assertThat(permit(scheduled, current, reset).breaker().isClean()).isTrue();
    }
    assertThat(resets).doesNotHaveDuplicates();
  }

  @Test
  void theDelayAfterAnUpgradeEndsIfTheSpecChangesOrTheClockIsSetBack() {
    CircuitBreaker scheduled = fail(CircuitBreaker.NEW, INVALID).afterUpgrade(input, upgraded, NOW);
    ReconcileInputHash edited = ReconcileInputHash.of("uid", 2, "", "1.1");

    assertThat(permit(scheduled, edited, NOW).breaker().isClean()).isTrue();
    assertThat(permit(scheduled, upgraded, NOW.minusSeconds(61)).breaker().isClean()).isTrue();
  }

  @Test
  void aSecondUpgradeSchedulesTheResetAgain() {
    ReconcileInputHash newest = ReconcileInputHash.of("uid", 1, "", "1.2");

    CircuitBreaker scheduled =
        fail(CircuitBreaker.NEW, INVALID)
            .afterUpgrade(input, upgraded, NOW)
            .afterUpgrade(upgraded, newest, NOW);

    assertThat(permit(scheduled, newest, NOW)).isInstanceOf(CircuitBreakerDecision.Deny.class);
  }

  @Test
  void onlyAnOpenBreakerWhoseSpecIsUnchangedIsDelayedByAnUpgrade() {
    CircuitBreaker closed = fail(CircuitBreaker.NEW, TIMEOUT);
    CircuitBreaker open = fail(CircuitBreaker.NEW, INVALID);
    ReconcileInputHash edited = ReconcileInputHash.of("uid", 2, "", "1.0");

    assertThat(closed.afterUpgrade(input, upgraded, NOW)).as("closed").isEqualTo(closed);
    assertThat(open.afterUpgrade(input, input, NOW)).as("same version").isEqualTo(open);
    assertThat(open.afterUpgrade(edited, upgraded, NOW)).as("edited spec").isEqualTo(open);
  }

  private CircuitBreaker fail(CircuitBreaker breaker, Failure failure) {
    return breaker.failed(input, failure, NOW, CONFIG).next();
  }

  private static CircuitBreakerDecision permit(
      CircuitBreaker breaker, ReconcileInputHash current, Instant at) {
    return breaker.permit(current, Optional.empty(), at, CONFIG);
  }
}
