package io.acko.adapters.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.PrettyJson;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.port.kubernetes.ClusterReader.Event;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ClusterEvent.Severity;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the output with golden files. Regenerate them with {@code -Dpages.write=true}. */
class StatusPrinterTest {
  private static final Path RESOURCES = Path.of("src/test/resources/io/acko/adapters/cli/output");
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

  private static final Reading<List<Event>> EVENTS =
      new Reading.Known<>(
          List.of(
              new Event(
                  Severity.NORMAL,
                  "StatefulSetCreated",
                  "demo-0 with 3 replicas",
                  Optional.of(NOON.minusSeconds(7200))),
              new Event(
                  Severity.WARNING,
                  "PermanentError",
                  "retries are suspended",
                  Optional.of(NOON.minusSeconds(720)))));

  @ParameterizedTest
  @ValueSource(strings = {"status-open", "status-waiting", "status-none"})
  void matchesGoldenFile(String name) throws IOException, InvalidYamlException {
    StringWriter out = new StringWriter();
    new StatusPrinter(given(name), EVENTS, backups(name), NOON)
        .print(new TextWriter(new PrintWriter(out), 100));

    Path golden = RESOURCES.resolve("golden/" + name + ".txt");
    if (Boolean.getBoolean("pages.write")) {
      Files.writeString(golden, out.toString());
    }
    assertThat(out.toString()).isEqualTo(Files.readString(golden));
  }

  @Test
  void reportsUnreadableEventsAndBackupsAsUnknown() throws IOException, InvalidYamlException {
    StringWriter out = new StringWriter();
    new StatusPrinter(
            given("status-none"),
            new Reading.Unknown<>("events is forbidden"),
            new Reading.Unknown<>("backups are forbidden"),
            NOON)
        .print(new TextWriter(new PrintWriter(out), 100));

    assertThat(out.toString())
        .contains(
            "events  unknown: events is forbidden", "backups  unknown: backups are forbidden");
  }

  @Test
  void printsPhasesAndConditionsThatThisVersionDoesNotDefine() throws InvalidYamlException {
    String yaml =
        """
        status:
          phase: FuturePhase
          conditions: [{type: FutureCondition, status: "True", reason: Why, message: text}]
        """;
    StringWriter out = new StringWriter();
    new StatusPrinter(
            YamlCodec.read("acko", yaml).getFirst().object(),
            EVENTS,
            new Reading.Known<>(List.of()),
            NOON)
        .print(new TextWriter(new PrintWriter(out), 100));

    assertThat(out.toString()).contains("FuturePhase", "FutureCondition").doesNotContain("breaker");
  }

  @Test
  void jsonContainsFullStatus() throws IOException, InvalidYamlException {
    JsonObject object = given("status-open");

    JsonObject document = StatusDocument.of(object, EVENTS);

    assertThat(document.map("status")).isEqualTo(object.map("status"));
    assertThat(document.list("events").maps()).hasSize(2);
    assertThat(YamlCodec.read("json", PrettyJson.write(document)).getFirst().object())
        .isEqualTo(document);
  }

  private static JsonObject given(String name) throws IOException, InvalidYamlException {
    return documents(name).getFirst();
  }

  private static Reading<List<JsonObject>> backups(String name)
      throws IOException, InvalidYamlException {
    return new Reading.Known<>(documents(name).stream().skip(1).toList());
  }

  private static List<JsonObject> documents(String name) throws IOException, InvalidYamlException {
    Path file = RESOURCES.resolve("given/" + name + ".yaml");
    return YamlCodec.read(name, Files.readString(file)).stream().map(one -> one.object()).toList();
  }
}
