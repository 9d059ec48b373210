package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerDecision;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BreakerTest {
  final CircuitBreakerConfig config = CircuitBreakerConfig.DEFAULT;
  // The UID, the generation, the template (none) and the operator's version.
  final ReconcileInputHash input = ReconcileInputHash.of("uid", 1, "", "0.1.0");

  @Test
  void permanentFailureDeniesAttemptsUntilOneIsForced() {
    // A new breaker permits the attempt.
    var now = Instant.EPOCH;
    var first = CircuitBreaker.NEW.permit(input, Optional.empty(), now, config);
    assertInstanceOf(CircuitBreakerDecision.Proceed.class, first);

    // The attempt fails permanently, which opens the breaker.
    var rejected = new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "invalid port");
    assertEquals(FailureKind.PERMANENT, rejected.kind());
    var open = first.breaker().failed(input, rejected, now, config).next();

    // A minute later, the breaker denies the next attempt.
    var later = now.plusSeconds(60);
    var second = open.permit(input, Optional.empty(), later, config);
    assertInstanceOf(CircuitBreakerDecision.Deny.class, second);

    // The user forces a retry, which closes the breaker.
    var force = new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true");
    var third = second.breaker().permit(input, Optional.of(force), later, config);
    assertInstanceOf(CircuitBreakerDecision.Proceed.class, third);
    assertTrue(third.breaker().opening().isEmpty());
  }

  @Test
  void tenTimeoutsOpenTheBreakerUntilATrialSucceeds() {
    var timeout = new Failure.NoResponse(FailureReason.TIMEOUT, "no response");
    var breaker = CircuitBreaker.NEW;
    for (int attempt = 1; attempt <= 10; attempt++) {
      assertTrue(breaker.opening().isEmpty());
      breaker = breaker.failed(input, timeout, Instant.EPOCH, config).next();
    }

    var due = breaker.opening().orElseThrow().nextTrial();
    var trial = breaker.permit(input, Optional.empty(), due, config);
    assertInstanceOf(CircuitBreakerDecision.Trial.class, trial);
    assertTrue(trial.breaker().succeeded().next().opening().isEmpty());
  }
}
