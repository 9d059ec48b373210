package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.RuleExample;
import io.acko.domain.admission.RuleExamples;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that {@code acko validate} and the webhook report the same findings for every rule
 * example.
 *
 * <p>Files cannot express that a template does not exist, so such a template counts as unknown.
 */
@Tag("full")
class CliWebhookParityTest {
  private static final ReadResult<JsonObject> NOT_GIVEN =
      new ReadResult.Unknown<>("it is not in the input files (add it with -f)");

  @TempDir private Path folder = Path.of("");

  private record Reported(
      String severity, String rule, String path, String value, String message, String fix) {}

  private static List<RuleExample> examples() {
    return RuleExamples.all();
  }

  @ParameterizedTest
  @MethodSource("examples")
  void cliAndWebhookReportSameFindings(RuleExample example)
      throws IOException, InvalidYamlException {
    AdmissionRequest request = withTemplatesOfFiles(example.request());
    CliRunner.Result result = new CliRunner().run(words(request));

    List<Reported> expected = byAdmission(SpecValidator.validate(request));
    assertThat(byCommandLine(result)).containsExactlyInAnyOrderElementsOf(expected);
    boolean rejected = expected.stream().anyMatch(one -> one.severity().equals("error"));
    if (rejected) {
      assertThat(result.code()).isEqualTo(1);
    }
    assertThat(result.err()).isEmpty();
  }

  private static AdmissionRequest withTemplatesOfFiles(AdmissionRequest request) {
    Map<String, ReadResult<JsonObject>> templates = new TreeMap<>();
    request.templateNames().forEach(name -> templates.put(name, NOT_GIVEN));
    request
        .templates()
        .forEach(
            (name, reading) -> {
              if (reading.found().isPresent()) {
                templates.put(name, reading);
              }
            });
    return request.withTemplates(templates);
  }

  private String[] words(AdmissionRequest request) throws IOException {
    StringBuilder text = new StringBuilder(document(request.kind(), request.after()));
    request
        .templates()
        .forEach(
            (name, reading) ->
                reading
                    .found()
                    .ifPresent(
                        template ->
                            text.append(
                                document(
                                    ValidatedResourceKind.TEMPLATE,
                                    template.with("metadata", metadata(name))))));
    List<String> words = new ArrayList<>(List.of("validate", "-o", "json", "-f"));
    words.add(Files.writeString(folder.resolve("after.yaml"), text).toString());
    if (request.before().isPresent()) {
      String before = document(request.kind(), request.before().get());
      words.add("--from");
      words.add(Files.writeString(folder.resolve("before.yaml"), before).toString());
    }
    return words.toArray(String[]::new);
  }

  private static JsonObject metadata(String name) {
    return JsonObject.build().put("name", name).build();
  }

  private static String document(ValidatedResourceKind kind, JsonObject object) {
    return YamlCodec.write(
        object
            .with("apiVersion", JsonValue.of("acko.io/v1alpha1"))
            .with("kind", JsonValue.of(kind.text())));
  }

  private static List<Reported> byAdmission(AdmissionResult admission) {
    List<ValidationFinding> findings =
        switch (admission) {
          case AdmissionResult.Allowed(var warnings) -> warnings;
          case AdmissionResult.Denied(var rejections, var warnings) ->
              Stream.concat(rejections.stream(), warnings.stream()).toList();
        };
    return findings.stream()
        .map(
            one ->
                new Reported(
                    one.severity().isError() ? "error" : "warning",
                    one.rule(),
                    one.path(),
                    one.value(),
                    one.message(),
                    one.fix()))
        .toList();
  }

  /** Returns the findings of the first object, without schema errors. */
  private static List<Reported> byCommandLine(CliRunner.Result result) throws InvalidYamlException {
    JsonObject page = YamlCodec.read("output", result.out()).getFirst().object();
    return page.list("objects").maps().getFirst().list("findings").maps().stream()
        .map(
            finding ->
                new Reported(
                    text(finding, "severity"),
                    text(finding, "rule"),
                    text(finding, "path"),
                    text(finding, "value"),
                    text(finding, "message"),
                    text(finding, "fix")))
        .filter(output -> !output.rule().equals("schema"))
        .toList();
  }

  private static String text(JsonObject map, String name) {
    return map.text(name).orElse("");
  }
}
