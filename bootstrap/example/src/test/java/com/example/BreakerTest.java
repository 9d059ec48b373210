package com.example;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerDecision;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BreakerTest {
  final CircuitBreakerConfig config = CircuitBreakerConfig.DEFAULT;
  final ReconcileInputHash input = ReconcileInputHash.of("uid", 1, "", "0.3.0");
  final Instant now = Instant.EPOCH;

  @Test
  void permanentFailureDeniesAttemptsUntilOneIsForced() {
    var first = CircuitBreaker.NEW.permit(input, Optional.empty(), now, config);
    assertInstanceOf(CircuitBreakerDecision.Proceed.class, first);

    var permanent = new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "invalid port");
    var open = first.breaker().failed(input, permanent, now, config).next();
    var second = open.permit(input, Optional.empty(), now.plusSeconds(60), config);
    assertInstanceOf(CircuitBreakerDecision.Deny.class, second);

    var force = new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true");
    var third = second.breaker().permit(input, Optional.of(force), now.plusSeconds(90), config);
    assertInstanceOf(CircuitBreakerDecision.Proceed.class, third);
  }
}
