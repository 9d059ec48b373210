package io.acko.domain.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.HostileText;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.topology.PodProfile;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExporterTest {

  private static JsonObject container(String monitoring) {
    return container(Doc.of(monitoring));
  }

  private static JsonObject container(JsonObject monitoring) {
    return ExporterSidecar.of(
        ClusterSpec.read(JsonObject.of("monitoring", monitoring)),
        3010,
        new DefaultSecurityContext(PodProfile.NON_ROOT, false));
  }

  private static String variable(JsonObject container, String name) {
    List<String> values =
        container.list("env").maps().stream()
            .filter(one -> one.text("name").orElse("").equals(name))
            .map(one -> one.text("value").orElse(""))
            .toList();
    assertThat(values).as(name).hasSize(1);
    return values.getFirst();
  }

  @Test
  @Tag("B103")
  @Tag("B158")
  void usesConfiguredPorts() {
    JsonObject exporter = container("{enabled: true, port: 9200}");
    assertThat(variable(exporter, "AS_PORT")).isEqualTo("3010");
    assertThat(variable(exporter, "AGENT_BIND_PORT")).isEqualTo("9200");
    assertThat(exporter.list("ports").maps().getFirst().at("containerPort"))
        .contains(JsonValue.of(9200));
    assertThat(exporter.at("livenessProbe", "tcpSocket", "port")).contains(JsonValue.of(9200));
  }

  /** A failing exporter must not remove the server from its Service. */
  @Test
  void hasNoReadinessProbe() {
    assertThat(container("{enabled: true}").get("readinessProbe")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{name: BASIC_AUTH_USERNAME, value: a} | true",
        "{name: AGENT_BIND_PORT, value: 9145} | true",
        "{name: AGENT_BIND_PORT, value: 9200} | false",
        "{name: AGENT_BIND_HOST, value: localhost} | false",
        "{name: AGENT_BIND_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}} | false",
        "{name: AGENT_PROMETHEUS, value: false} | false"
      })
  void isProbedOnlyWhereItListens(String variable, boolean isProbed) {
    assertThat(container("{enabled: true, env: [" + variable + "]}").has("livenessProbe"))
        .isEqualTo(isProbed);
  }

  /** Unquoted values crash the exporter. */
  @Test
  @Tag("F147")
  void quotesAndEscapesLabels() {
    JsonObject labels =
        JsonObject.ofTexts(Map.of("env", "prod", "odd", "a\"b\\c$(AS_PORT)", "zone", "eu 1"));
    JsonObject exporter = container(Doc.of("{enabled: true}").with("metricLabels", labels));
    assertThat(variable(exporter, "METRIC_LABELS"))
        .isEqualTo("env=\"prod\",odd=\"a\\\"b\\\\c$$(AS_PORT)\",zone=\"eu 1\"");
  }

  @Test
  void labelNeitherClosesItsQuotesNorNamesAVariable() {
    String plainOrEscaped = "[^\"\\\\$]|\\\\[\"\\\\]|\\$\\$";
    for (String text : HostileText.ALL) {
      JsonObject labels = JsonObject.of("team", "a" + text);
      JsonObject exporter = container(Doc.of("{enabled: true}").with("metricLabels", labels));
      assertThat(variable(exporter, "METRIC_LABELS")).matches("team=\"(" + plainOrEscaped + ")*\"");
    }
  }

  @Test
  void userVariablesTakePrecedence() {
    JsonObject exporter =
        container(
            "{enabled: true, env: [{name: AS_PORT, value: 1}, {name: AS_AUTH_PASSWORD,"
                + " valueFrom: {secretKeyRef: {name: s, key: password}}}]}");
    assertThat(variable(exporter, "AS_PORT")).isEqualTo("1");
    assertThat(variable(exporter, "AS_HOST")).isEqualTo("127.0.0.1");
  }

  @Test
  void getsNoCredentials() {
    assertThat(container("{enabled: true}").list("env").maps())
        .noneMatch(one -> one.text("name").orElse("").startsWith("AS_AUTH"));
  }
}
