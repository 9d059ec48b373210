package io.acko.domain.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerDecision;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ValidationFinding;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests as a user writes them, with the supported API alone. */
class PublicApiUseTest {

  @Test
  void permanentFailureSuspendsRetries() {
    CircuitBreakerConfig config = CircuitBreakerConfig.DEFAULT;
    ReconcileInputHash input = ReconcileInputHash.of("uid", 1, "", "1.0.0");
    Failure rejected = new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "invalid port");
    Instant now = Instant.EPOCH;

    CircuitBreaker failed = CircuitBreaker.NEW.failed(input, rejected, now, config).next();

    assertThat(failed.permit(input, Optional.empty(), now.plusSeconds(600), config))
        .isInstanceOf(CircuitBreakerDecision.Deny.class);
  }

  @Test
  void validationLimitsTheSize() {
    assertThat(SpecValidator.validate(AdmissionRequest.creation(spec(8))))
        .isInstanceOf(AdmissionResult.Allowed.class);
    assertThat(SpecValidator.validate(AdmissionRequest.update(spec(8), spec(9))))
        .isInstanceOfSatisfying(
            AdmissionResult.Denied.class,
            denied ->
                assertThat(denied.findings())
                    .extracting(ValidationFinding::path)
                    .containsExactly("spec.size"));
  }

  private static Map<String, ?> spec(int size) {
    Map<String, ?> memory = Map.of("type", "memory", "data-size", 1L << 30);
    Map<String, ?> namespace = Map.of("name", "test", "storage-engine", memory);
    return Map.of(
        "size",
        size,
        "image",
        "aerospike:ce-8.1.2.5",
        "aerospikeConfig",
        Map.of("namespaces", List.of(namespace)));
  }
}
