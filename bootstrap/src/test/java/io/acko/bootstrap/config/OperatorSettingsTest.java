package io.acko.bootstrap.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.adapters.ui.file.UsageException;
import io.acko.bootstrap.config.OperatorSettings.WebhookMode;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.disruption.ReconcileDelays;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatorSettingsTest {

  @Test
  void usesCircuitBreakerDefaults() {
    assertThat(OperatorSettings.read(Map.of()).breaker()).isEqualTo(CircuitBreakerConfig.DEFAULT);
  }

  @Test
  void delaysHaveTheDomainDefaultsUnlessSet() {
    assertThat(OperatorSettings.read(Map.of()).delays()).isEqualTo(ReconcileDelays.DEFAULT);
    Map<Setting, String> given =
        Map.of(
            Setting.STABILITY_WINDOW,
            "2s",
            Setting.SCALE_DOWN_DELAY,
            "3s",
            Setting.POLL_INTERVAL,
            "4s");
    assertThat(OperatorSettings.read(given).delays())
        .isEqualTo(
            new ReconcileDelays(
                Duration.ofSeconds(2), Duration.ofSeconds(3), Duration.ofSeconds(4)));
  }

  @Test
  void parsesDurationsNumbersAndLists() {
    OperatorSettings settings =
        OperatorSettings.read(
            Map.of(
                Setting.OPEN_DURATION, "1h30m",
                Setting.FAILURE_THRESHOLD, "3",
                Setting.NAMESPACE, "a, b,,c"));
    assertThat(settings.breaker().openDuration()).isEqualTo(Duration.ofMinutes(90));
    assertThat(settings.breaker().threshold()).isEqualTo(3);
    assertThat(settings.namespaces()).containsExactly("a", "b", "c");
  }

  @ParameterizedTest
  @CsvSource({
    "FAILURE_THRESHOLD,0",
    "FAILURE_THRESHOLD,ten",
    "REQUESTS_IN_FLIGHT,0",
    "OPEN_DURATION,soon",
    "OPEN_DURATION,0s",
    "TELEMETRY_PORT,65536",
    "LOG_FORMAT,jsno",
    "LEASE_RENEW_DEADLINE,20s",
    "MAX_BACKOFF,1ms",
    "STABILITY_WINDOW,0s",
    "SCALE_DOWN_DELAY,4s",
    "WEBHOOK,self_managed",
    "WEBHOOK_PORT,0",
    "WEBHOOK_URL,http://host:9443",
    "WEBHOOK_URL,https://host:9443/path",
    "WEBHOOK_URL,host",
    "NAMESPACE,one two",
    "NAMESPACE,'one,Two'",
    "LEASE_NAMESPACE,a/b",
    "LEASE_NAME,Upper",
    "WEBHOOK_NAME,Upper",
    "WEBHOOK_NAME,two words",
    "WEBHOOK_NAME,-dash",
    "WEBHOOK_NAME,a-name-with-more-letters-than-leave-room-for-a-service"
  })
  void rejectsInvalidValueAndNamesSetting(Setting setting, String value) {
    assertThatThrownBy(() -> OperatorSettings.read(Map.of(setting, value)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("--");
  }

  @Test
  void disablesWebhookByDefault() {
    assertThat(OperatorSettings.read(Map.of()).webhook().mode()).isEqualTo(WebhookMode.OFF);
    OperatorSettings.WebhookConfig choice =
        OperatorSettings.read(
                Map.of(
                    Setting.WEBHOOK, "self-managed",
                    Setting.WEBHOOK_URL, "https://10.1.2.3:9443"))
            .webhook();
    assertThat(choice.mode()).isEqualTo(WebhookMode.SELF_MANAGED);
    assertThat(choice.url()).contains(URI.create("https://10.1.2.3:9443"));
    assertThat(choice.port()).isEqualTo(9443);
  }

  @Test
  void rejectsUnknownVariableWithSuggestion() {
    assertThatThrownBy(() -> EnvironmentSettings.read(Map.of("ACKO_OPENDURATION", "1m")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("ACKO_OPEN_DURATION");
  }

  @Test
  void readsWebhookAddressFromEnvironment() {
    assertThat(EnvironmentSettings.read(Map.of("ACKO_WEBHOOK_URL", "https://10.1.2.3:9443")))
        .containsEntry(Setting.WEBHOOK_URL, "https://10.1.2.3:9443");
  }

  @Test
  void ignoresServiceLinkVariables() {
    assertThat(
            EnvironmentSettings.read(
                Map.of(
                    "ACKO_WEBHOOK_SERVICE_HOST", "10.0.0.1",
                    "ACKO_WEBHOOK_PORT", "tcp://10.0.0.1:443",
                    "ACKO_WEBHOOK_PORT_443_TCP_ADDR", "10.0.0.1",
                    "PATH", "/bin")))
        .isEmpty();
  }
}
