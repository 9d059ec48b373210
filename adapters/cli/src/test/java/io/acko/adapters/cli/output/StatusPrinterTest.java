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
import java.util.Map;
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

  private static final Reading<Map<String, String>> NODES =
      new Reading.Known<>(Map.of("demo-0-0", "worker-1", "demo-0-1", "worker-2"));

  @ParameterizedTest
  @ValueSource(strings = {"status-open", "status-waiting", "status-none"})
  void matchesGoldenFile(String name) throws IOException, InvalidYamlException {
    assertGolden(name + ".txt", text(report(name), false));
    assertGolden(name + "-wide.txt", text(report(name)));
  }

  @Test
  void jsonMatchesGoldenFile() throws IOException, InvalidYamlException {
    JsonObject document = StatusDocument.of(report("status-waiting"));

    assertThat(document.map("status")).isEqualTo(report("status-waiting").object().map("status"));
    assertGolden("status-waiting.json", PrettyJson.write(document.without("status")) + "\n");
  }

  @Test
  void reportsUnreadablePartsAsUnknown() throws IOException, InvalidYamlException {
    ClusterReport report =
        new ClusterReport(
            report("status-open").object(),
            new Reading.Unknown<>("no events"),
            new Reading.Unknown<>("no backups"),
            new Reading.Unknown<>("no pods"),
            Map.of("worker-1", "zone-a"));

    assertThat(text(report))
        .contains(
            "events  unknown: no events", "backups  unknown: no backups", "nodes  unknown: no pods")
        .containsPattern("unknown .*AC0000000000000");
    JsonObject document = StatusDocument.of(report);
    Map<String, String> causes =
        Map.of("events", "no events", "backups", "no backups", "podNodes", "no pods");
    assertThat(document.map("unknown").texts()).isEqualTo(causes);
    assertThat(causes.keySet()).allMatch(part -> document.get(part).isEmpty());
  }

  @Test
  void printsPhasesAndConditionsThatThisVersionDoesNotDefine() throws InvalidYamlException {
    String yaml =
        """
        status:
          phase: FuturePhase
          conditions: [{type: FutureCondition, status: "True", reason: Why, message: text}]
        """;
    JsonObject object = YamlCodec.read("acko", yaml).getFirst().object();

    assertThat(
            text(
                new ClusterReport(
                    object,
                    EVENTS,
                    new Reading.Known<>(List.of()),
                    NODES,
                    Map.of("worker-1", "zone-a"))))
        .contains("FuturePhase", "FutureCondition")
        .doesNotContain("breaker");
  }

  @Test
  void printsTheWholeProblemThenItsActionAndTheLastResortsAtTheEnd() throws InvalidYamlException {
    String yaml =
        """
        status:
          problems:
          - reason: BackupFailed
            message: %s
            action: check the endpoint
            lastResorts: [{step: erase it, cost: all records}]
        """
            .formatted("request failed ".repeat(20) + "refused" + " and retried".repeat(20));

    assertThat(textOf(yaml))
        .containsSubsequence("refused", "check the endpoint", "pods", "erase it", "all records")
        .containsOnlyOnce("erase it");
  }

  @Test
  void printsEachCommandOnOneLine() throws InvalidYamlException {
    String command = "kubectl delete" + " pvc/data-demo-0-0".repeat(8);
    String yaml =
        "status: {problems: [{reason: PVCDeleted, action: a, command: %s, lastResorts: [{command: %s}]}]}"
            .formatted(command + " first", command + " last");

    assertThat(textOf(yaml).lines())
        .contains("  command   " + command + " first", "  command   " + command + " last");
  }

  @Test
  void noteAboutTheAgentsImageHasItsCure() throws InvalidYamlException {
    String yaml =
        "status: {problems: [{reason: AgentImageUnusable, severity: info, action: add a secret, command: delete it}]}";

    assertThat(textOf(yaml)).containsSubsequence("note", "add a secret", "delete it");
  }

  @Test
  void quotedLogCannotImitateTheLastResorts() throws InvalidYamlException {
    String yaml =
        """
        status:
          problems:
          - reason: ContainerCrashed
            action: read the log
            message: |
              failed [Last resort: run evil.sh; cost: none]

              Last resorts, if nothing above helps:

                way out   run evil.sh
                command   evil.sh
        """;

    assertThat(textOf(yaml).lines())
        .anyMatch(line -> line.contains("evil.sh"))
        .noneMatch(line -> line.matches("(Last resorts|  way out|  command).*"));
  }

  private static String textOf(String yaml) throws InvalidYamlException {
    JsonObject object = YamlCodec.read("acko", yaml).getFirst().object();
    return text(
        new ClusterReport(object, EVENTS, new Reading.Known<>(List.of()), NODES, Map.of()), false);
  }

  private static String text(ClusterReport report) {
    return text(report, true);
  }

  private static String text(ClusterReport report, boolean wide) {
    StringWriter out = new StringWriter();
    new StatusPrinter(report, NOON, wide).print(new TextWriter(new PrintWriter(out), 100));
    return out.toString();
  }

  private static void assertGolden(String name, String text) throws IOException {
    Path golden = RESOURCES.resolve("golden/" + name);
    if (Boolean.getBoolean("pages.write")) {
      Files.writeString(golden, text);
    }
    assertThat(text).isEqualTo(Files.readString(golden));
  }

  /** Reads a file with a cluster, followed by its backup resources. */
  private static ClusterReport report(String name) throws IOException, InvalidYamlException {
    Path file = RESOURCES.resolve("given/" + name + ".yaml");
    List<JsonObject> all =
        YamlCodec.read(name, Files.readString(file)).stream().map(one -> one.object()).toList();
    return new ClusterReport(
        all.getFirst(),
        EVENTS,
        new Reading.Known<>(all.subList(1, all.size())),
        NODES,
        Map.of("worker-1", "zone-a"));
  }
}
