package io.acko.domain.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.breaker.Backoff;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CircuitBreakerOverridesTest {

  @Test
  void overridesOnlyFieldsThatAreSet() {
    JsonObject given =
        JsonObject.build().put("failureThreshold", 3).put("openDuration", "1h30m").build();
    CircuitBreakerConfig policy =
        CircuitBreakerOverrides.read(given).applyTo(CircuitBreakerConfig.DEFAULT);
    assertThat(policy.threshold()).isEqualTo(3);
    assertThat(policy.openDuration()).isEqualTo(Duration.ofMinutes(90));
    assertThat(policy.backoff()).isEqualTo(CircuitBreakerConfig.DEFAULT.backoff());
    assertThat(policy.maxOpenDuration()).isEqualTo(CircuitBreakerConfig.DEFAULT.maxOpenDuration());
  }

  @Test
  void raisesEveryDelayToItsMinimum() {
    JsonObject given =
        JsonObject.build()
            .put("initialBackoff", "1ms")
            .put("maxBackoff", "1ms")
            .put("openDuration", "1ms")
            .put("maxOpenDuration", "1ms")
            .build();
    Duration minimum = Duration.ofSeconds(30);

    assertThat(CircuitBreakerOverrides.read(given).applyTo(CircuitBreakerConfig.DEFAULT))
        .isEqualTo(
            new CircuitBreakerConfig(
                10, new Backoff(Duration.ofSeconds(1), minimum), minimum, minimum));
  }

  @Test
  void keepsShortDelaysOfTheOperator() {
    Duration brief = Duration.ofMillis(1);
    CircuitBreakerConfig operator =
        new CircuitBreakerConfig(10, new Backoff(brief, brief), brief, brief);

    assertThat(CircuitBreakerOverrides.read(JsonObject.EMPTY).applyTo(operator))
        .isEqualTo(operator);
  }

  @Test
  void ignoresInvalidValues() {
    JsonObject given =
        JsonObject.build()
            .put("failureThreshold", -1)
            .put("openDuration", "soon")
            .put("initialBackoff", "0s")
            .put("maxOpenDuration", "")
            .build();
    assertThat(CircuitBreakerOverrides.read(given).applyTo(CircuitBreakerConfig.DEFAULT))
        .isEqualTo(CircuitBreakerConfig.DEFAULT);
  }

  @Test
  void keepsMaxBackoffAtLeastInitialBackoff() {
    JsonObject given = JsonObject.build().put("initialBackoff", "10m").build();
    assertThat(
            CircuitBreakerOverrides.read(given)
                .applyTo(CircuitBreakerConfig.DEFAULT)
                .backoff()
                .cap())
        .isEqualTo(Duration.ofMinutes(10));
  }
}
