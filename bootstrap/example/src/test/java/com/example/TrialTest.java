package com.example;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerDecision;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrialTest {
  final CircuitBreakerConfig config = CircuitBreakerConfig.DEFAULT;
  final ReconcileInputHash input = ReconcileInputHash.of("uid", 1, "", "0.3.0");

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
