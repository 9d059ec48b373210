package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BreakerTest {
  @Test
  void opensAtTheTenthTimeout() {
    var timeout = new Failure.NoResponse(FailureReason.TIMEOUT, "no response");
    var breaker = CircuitBreaker.NEW;
    for (int attempt = 1; attempt <= 10; attempt++) {
      assertTrue(breaker.opening().isEmpty());
      breaker = breaker.failed(timeout, Instant.EPOCH, CircuitBreakerConfig.DEFAULT).next();
    }
    assertEquals(FailureReason.TIMEOUT, breaker.opening().orElseThrow().reason());
  }

  @Test
  void opensAtTheFirstPermanentFailure() {
    var rejected = new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "invalid");
    var result = CircuitBreaker.NEW.failed(rejected, Instant.EPOCH, CircuitBreakerConfig.DEFAULT);
    assertTrue(result.next().opening().isPresent());
  }
}
