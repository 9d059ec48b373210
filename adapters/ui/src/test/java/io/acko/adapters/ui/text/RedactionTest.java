package io.acko.adapters.ui.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactionTest {
  @ParameterizedTest
  @ValueSource(strings = {"password", "passwd", "db-pwd", "DB_PASS", "token", "api_key"})
  void sensitiveNameHidesItsValueInTextAndInFields(String name) {
    assertThat(Redaction.of(name + "=hunter2")).isEqualTo(name + "=" + Redaction.PLACEHOLDER);
    assertThat(Redaction.of(JsonObject.of(name, "hunter2")))
        .isEqualTo(JsonObject.of(name, Redaction.PLACEHOLDER));
  }
}
