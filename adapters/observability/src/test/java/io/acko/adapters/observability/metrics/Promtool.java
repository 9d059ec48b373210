package io.acko.adapters.observability.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.cluster.RequiredPrograms;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Writes a unit test for Prometheus rules and runs it with {@code promtool}. */
final class Promtool {
  static final String FIRING = "ALERTS{alertstate='firing'}";

  private final Path directory;
  private final List<JsonObject> groups;
  private final Duration duration;
  private final List<JsonObject> expectations = new ArrayList<>();

  /**
   * Starts a test of the {@code spec} of a PrometheusRule.
   *
   * @param duration how long the rules are evaluated before the expectations are checked
   */
  Promtool(Path directory, JsonObject spec, Duration duration) {
    this.directory = directory;
    this.groups = new ArrayList<>(spec.list("groups").maps());
    this.duration = duration;
  }

  static Stream<JsonObject> rulesIn(JsonObject spec) {
    return spec.list("groups").maps().stream()
        .flatMap(group -> group.list("rules").maps().stream());
  }

  /**
   * Returns an expression with each series that the given one has had, and for how many minutes.
   */
  static String ever(String expression) {
    return "count_over_time((" + expression + ")[3h:1m])";
  }

  Promtool expectEmpty(String expression) {
    return expect(expression);
  }

  Promtool expectData(String expression) {
    return expectEmpty("absent(" + expression + ")");
  }

  /** Expects that the alert has started to fire this many times, and that no other has fired. */
  Promtool expectOnly(String alert, int times) {
    String starts = ever(FIRING + " unless " + FIRING + " offset 1m");
    return expect(
        "sum by (alertname) (" + starts + ")",
        JsonObject.build()
            .put("labels", "{alertname='" + alert + "'}")
            .put("value", times)
            .build());
  }

  Promtool expectNoAlert() {
    return expectEmpty(ever(FIRING));
  }

  /**
   * Expects that the alert's annotations expand without errors. promtool can only compare whole
   * annotations, so this adds the alert {@code Annotations}: a copy that stays pending and has them
   * as labels.
   */
  Promtool expectValidAnnotations(String alert) {
    JsonObject rule =
        rulesIn(spec())
            .filter(candidate -> candidate.text("alert").orElseThrow().equals(alert))
            .findFirst()
            .orElseThrow();
    JsonObject copy =
        rule.with("alert", JsonValue.of("Annotations"))
            .with("for", JsonValue.of("1d"))
            .with("labels", rule.map("annotations"));
    groups.add(JsonObject.of("name", "annotations").with("rules", JsonArray.of(copy)));
    for (String name : rule.map("annotations").entries().keySet()) {
      expectEmpty(ever("ALERTS{" + name + "=~'(?s).*(%%|%!|<no value>|error expanding).*'}"));
    }
    return expectData(ever("ALERTS{alertname='Annotations', description!=''}"));
  }

  private Promtool expect(String expression, JsonObject... samples) {
    expectations.add(
        JsonObject.build()
            .put("expr", expression)
            .put("eval_time", duration.toMinutes() + "m")
            .put("exp_samples", JsonArray.of(samples))
            .build());
    return this;
  }

  /** Asserts that the rules are well-formed and have no duplicates. */
  void checkRules() throws IOException, InterruptedException {
    write("rules.json", spec());
    run("promtool", "check", "rules", "--lint-fatal", "rules.json");
  }

  /** Asserts that the expectations hold if Prometheus scrapes these targets. */
  void verify(ScrapeRecording... targets) throws IOException, InterruptedException {
    // Storing the metrics that no expression names would take most of the time.
    String text = JsonPrinter.print(JsonArray.of(spec(), JsonArray.of(expectations)));
    Set<String> words = Set.copyOf(List.of(text.split("(\\\\n|\\W)+")));
    List<JsonObject> input =
        Stream.of(targets).flatMap(target -> target.inputSeries(words).stream()).toList();
    JsonObject test =
        JsonObject.of("interval", ScrapeRecording.SCRAPE_INTERVAL.toSeconds() + "s")
            .with("input_series", JsonArray.of(input))
            .with("promql_expr_test", JsonArray.of(expectations));
    write("rules.json", spec());
    write(
        "test.json",
        JsonObject.of("rule_files", JsonArray.ofTexts(List.of("rules.json")))
            .with("tests", JsonArray.of(test)));
    run("promtool", "test", "rules", "test.json");
  }

  private JsonObject spec() {
    return JsonObject.of("groups", JsonArray.of(groups));
  }

  /** promtool's clock starts in 1970, so {@code time()} is shifted to the recorded timestamps. */
  private void write(String file, JsonObject content) throws IOException {
    String now = "(time() + " + ScrapeRecording.BEGIN.getEpochSecond() + ")";
    Files.writeString(directory.resolve(file), JsonPrinter.print(content).replace("time()", now));
  }

  private void run(String... command) throws IOException, InterruptedException {
    RequiredPrograms.need("the alerts and the dashboard ARE NOT TESTED", "promtool");
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    // With its small heap, promtool would otherwise collect garbage most of the time.
    builder.environment().put("GOGC", "400");
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s", output).isZero();
  }
}
