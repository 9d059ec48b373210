package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code acko simulate} with scenario files, both valid and invalid. */
class ScenarioFileCommandTest {
  private static final String CLUSTER = "cluster: samples/memory-3.yaml\n";

  @TempDir private Path folder = Path.of("");

  private static List<Path> samples() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("samples"))) {
      return files.filter(file -> file.toString().contains("scenario-")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  @Tag("full")
  void samplePasses(Path sample) {
    String report = folder.resolve("report.html").toString();

    CliRunner.Result result = new CliRunner().run("simulate", sample.toString(), "--html", report);

    assertThat(result.code()).as(result.out() + result.err()).isZero();
    assertThat(result.out()).contains("missing records: 0", "✓ Passed");
  }

  @Test
  void failedExpectationsShowBothValuesAndTheRunIsRepeatable() throws IOException {
    String file =
        CLUSTER
            + """
            webhook: false
            events:
              - {at: 1s, expect: {breaker: Open, phase: Completed}}
              - {at: 2s, change: {spec: {aerospikeConfig: {xdr: {}}}}}
            expect:
              conditions: {Stalled: {status: False, reason: PermanentError}}
              events: {PermanentError: 2}
              lostRecords: some
            """;

    CliRunner.Result result = simulate(file);
    String report = Files.readString(folder.resolve("report.html"));

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out().lines().filter(line -> line.startsWith("✗")))
        .map(line -> line.substring(line.indexOf("<stdin>")))
        .containsExactly(
            "<stdin>:4: breaker: expected Open, but was Closed",
            "<stdin>:9: lostRecords: expected some, but was 0",
            "<stdin>:7: conditions.Stalled: expected False, but was True",
            "<stdin>:8: events.PermanentError: expected 2, but was 1");
    assertThat(simulate(file)).isEqualTo(result);
    assertThat(folder.resolve("report.html")).hasContent(report);
  }

  @Test
  @Tag("full")
  void expectedLossPasses() {
    CliRunner.Result result =
        simulate(
            CLUSTER
                + """
                events: [{at: 1s, crash: memory-3-0-1}, {at: 1s, crash: memory-3-0-2}]
                expect: {lostRecords: some, conditions: {DataAtRisk: True}}
                """);

    assertThat(result.code()).as(result.out()).isZero();
    assertThat(result.out()).doesNotContain("no acknowledged write was lost");
  }

  @Test
  void reportsDataLossWithTimeAndExitsWithOne() {
    CliRunner.Result result =
        simulate(
            CLUSTER
                + "limit: 1m\nevents:\n"
                + "  - {at: 1s, failNode: memory-3-0-1}\n"
                + "  - {at: 2s, failNode: memory-3-0-2}\n");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out())
        .containsPattern(
            "✗ 0:\\d\\d:\\d\\d\\.\\d \\d+ of \\d+ acknowledged records in namespace test")
        .containsPattern("⚡ \\d+ acknowledged records are missing");
  }

  @Test
  @Tag("full")
  void reportsUnknownRecordCountWhenNoNodeIsLeft() throws IOException {
    CliRunner.Result result =
        simulate(
            CLUSTER
                + "nodes: 3\nlimit: 70s\nevents:\n"
                + "  - {at: 10s, failNode: host-a}\n"
                + "  - {at: 10s, failNode: host-b}\n"
                + "  - {at: 1m, failNode: host-c}\n");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out())
        .contains("missing records: unknown (no Aerospike node is available)")
        .containsPattern("⚡ \\d+ acknowledged records are missing")
        .doesNotContain("all acknowledged records are readable");
    assertThat(Files.readString(folder.resolve("report.html")))
        .contains("missing records: unknown at the end");
  }

  @Test
  @Tag("full")
  void hibernatesAndResumes() {
    CliRunner.Result result =
        simulate(
            """
            cluster: samples/file-3.yaml
            limit: 20m
            events:
              - {at: 10s, change: {spec: {lifecycle: {hibernated: true}}}}
              - {when: settled, change: {spec: {lifecycle: {hibernated: false}}}}
            """);

    assertThat(result.code()).as(result.out()).isZero();
    assertThat(result.out()).containsSubsequence("phase Hibernated", "phase Completed");
  }

  @Test
  @Tag("full")
  void reportsProgressForMultipleSeeds() {
    CliRunner.Result result =
        new CliRunner().withStdin(CLUSTER + "events: []").run("simulate", "-", "--seeds", "2");

    assertThat(result.code()).isZero();
    assertThat(result.out()).isEqualTo("2 seeds from 1: 0 failed\n");
    assertThat(result.err()).contains("1 of 2 seeds, 0 failed");
  }

  @Test
  @Tag("full")
  void simulatesInvalidChangeWithWebhookDisabled() {
    String file =
        CLUSTER + "events: [{at: 10s, change: {spec: {aerospikeConfig: {xdr: {dcs: []}}}}}]\n";

    CliRunner.Result rejected = simulate(file);
    CliRunner.Result applied = simulate("webhook: false\n" + file);

    assertThat(rejected.code()).isEqualTo(2);
    assertThat(rejected.err()).contains("<stdin>:2: spec.aerospikeConfig.xdr", "webhook: false");
    assertThat(applied.code()).isEqualTo(1);
    assertThat(applied.out()).contains("event PermanentError", "breaker openings: 1");
    assertThat(applied.out()).containsPattern("✗ 0:01:\\S+ the cluster did not become stable");
  }

  /** Each row has an invalid second line and the expected message. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          evnts: []                                      | <stdin>:2: evnts: is an unknown field; did you mean events?
          nodes: 99                                      | <stdin>:2: nodes: '99' is not a valid value; use an integer from 1 to 26
          limit: 10                                      | <stdin>:2: limit: '10' is not a duration; use a value such as 30s
          limit: 99h                                     | <stdin>:2: limit: '99h' exceeds 72h; use a lower limit
          webhook: maybe                                 | <stdin>:2: webhook: 'maybe' is not an allowed value; use one of true, false
          load: [{namespace: tset}]                      | <stdin>:2: load[0].namespace: 'tset' is not an allowed value; did you mean test?
          load: [{keys: 5}]                              | <stdin>:2: load[0]: is missing the field namespace; use one of test
          load: [{namespace: test}, {namespace: test}]   | <stdin>:2: load: lists a namespace twice
          expect: {}                                     | <stdin>:2: expect: is empty; use {breaker: Open}
          expect: {breaker: open}                        | <stdin>:2: expect.breaker: 'open' is not an allowed value
          expect: {conditions: {Redy: True}}             | is an unknown field; did you mean Ready?
          events: [{at: 1m, expect: {events: {X: many}}}] | <stdin>:2: events[0].expect.events.X: 'many' is not a valid value
          fill: 50                                       | <stdin>:2: fill: '50' is not a percentage
          events: {at: 5m}                               | <stdin>:2: events: is not a list; start each item with a dash
          events: [drain]                                | <stdin>:2: events[0]: 'drain' is not an object; specify at or when
          events: [{drain: host-a}]                      | <stdin>:2: events[0]: has neither at nor when; use one of
          events: [{at: 1m, when: settled, drain: host-a}] | <stdin>:2: events[0]: has both at and when
          events: [{at: 1m}]                             | <stdin>:2: events[0]: has no action; use exactly one of change
          events: [{at: 1m, drain: host-a, restoreNode: host-a}] | <stdin>:2: events[0]: has the actions drain and restoreNode
          events: [{at: soon, drain: host-a}]            | <stdin>:2: events[0].at: 'soon' is not a duration
          events: [{at: 9h, drain: host-a}]              | <stdin>:2: events[0].at: '9h' is after the limit of 240m
          events: [{at: 5m, failNode: host-a}, {at: 1m, failNode: host-b}] | <stdin>:2: events[1].at: '1m' is earlier than a previous event; list events in chronological order
          events: [{when: settle, drain: host-a}]        | <stdin>:2: events[0].when: 'settle' is not an allowed value; did you mean settled?
          events: [{at: 1m, drain: host-z}]              | <stdin>:2: events[0].drain: 'host-z' is neither a Kubernetes node nor a pod of the cluster; use a node name (host-a to host-d)
          events: [{at: 1m, crash: other-0-1}]           | <stdin>:2: events[0].crash: 'other-0-1' is not a pod of the cluster; use a pod name such as memory-3-0-1
          events: [{at: 1m, do: stop}]                   | <stdin>:2: events[0].do: 'stop' is not an allowed value
          events: [{at: 1m, api: 503}]                   | <stdin>:2: events[0].api: '503' is not an object; use {response: 503
          events: [{at: 1m, api: {response: 200, for: 1m}}] | <stdin>:2: events[0].api.response: '200' is not an allowed value
          events: [{at: 1m, api: {response: 503}}]         | <stdin>:2: events[0].api: is missing the field for; use {response: 503
          events: [{at: 1m, api: {response: 503, for: 1m, rate: half}}] | <stdin>:2: events[0].api.rate: 'half' is not a percentage; use a value such as 50%
          events: [{at: 1m, slow: {pod: memory-3-0-1, by: 3s}}] | <stdin>:2: events[0].slow: is missing the field for
          events: [{at: 1m, change: {size: 4}}]          | <stdin>:2: events[0].change.size: '4' is an unknown field
          events: [{at: 1m, change: {spec: {size: 9}}}]  | <stdin>:2: spec.size
          events: [{at: 1m, apply: none.yaml}]           | <stdin>:2: events[0].apply: 'none.yaml' cannot be loaded; none.yaml does not exist
          events: [{at: 1m, apply: samples/file-3.yaml}] | <stdin>:2: events[0].apply: 'samples/file-3.yaml' defines the cluster 'file-3'; rename it to 'memory-3'
          """)
  void reportsErrorWithLocationValueAndFix(String line, String reported) {
    CliRunner.Result result = simulate(CLUSTER + line + "\n");

    assertThat(result.err()).contains(reported);
    assertThat(result.code()).isEqualTo(2);
    assertThat(result.out()).isEmpty();
  }

  @Test
  void acceptsTheDocumentedEventReasonsButNoMisspelledOne() throws IOException {
    String counts =
        Files.readAllLines(Path.of("docs/reference/events.md")).stream()
            .takeWhile(line -> !line.startsWith("## "))
            .filter(line -> line.startsWith("| `"))
            .flatMap(line -> Pattern.compile("\\w+").matcher(line.split("\\|", -1)[1]).results())
            .map(reason -> reason.group() + ": 0")
            .distinct()
            .collect(Collectors.joining(", "));

    CliRunner.Result result =
        simulate(CLUSTER + "events: []\nexpect: {events: {PodFaild: 0, " + counts + "}}\n");

    assertThat(counts).contains("PodFailed");
    assertThat(result.err().lines()).singleElement().asString().contains("did you mean PodFailed?");
  }

  @Test
  void noLossCannotBeExpectedWithoutWrites() {
    CliRunner.Result result =
        simulate(CLUSTER + "load: []\nevents: []\nexpect: {lostRecords: 0}\n");

    assertThat(result.out()).contains("expected 0, but was unknown, because no write");
    assertThat(result.code()).isEqualTo(1);
  }

  @Test
  void reportsAllErrorsAtOnce() {
    CliRunner.Result result =
        simulate(CLUSTER + "events:\n  - {at: 1m, drain: host-y}\n  - {at: x, do: pause}\n");

    assertThat(result.err().lines())
        .hasSize(2)
        .satisfiesExactly(
            line -> assertThat(line).startsWith("<stdin>:3: "),
            line -> assertThat(line).startsWith("<stdin>:4: "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          events: []                          | <stdin>:1: cluster is missing; set `cluster: FILE`
          cluster: [a]                        | <stdin>:1: cluster: is not a string; set `cluster: FILE`
          cluster: "a\\0b"                    | invalid file name
          cluster: no.yaml                    | <stdin>:1: cluster: 'no.yaml' cannot be loaded; no.yaml does not exist
          cluster: samples/scenario-drain.yaml | <stdin>:1: cluster: 'samples/scenario-drain.yaml' cannot be loaded; samples/scenario-drain.yaml:
          """)
  void reportsInvalidCluster(String text, String reported) {
    CliRunner.Result result = simulate(text);

    assertThat(result.err()).contains(reported);
    assertThat(result.code()).isEqualTo(2);
  }

  private CliRunner.Result simulate(String text) {
    String report = folder.resolve("report.html").toString();
    return new CliRunner().withStdin(text).run("simulate", "-", "--html", report);
  }
}
