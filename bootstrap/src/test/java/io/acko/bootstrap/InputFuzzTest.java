package io.acko.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.acko.adapters.crd.cron.UnixCronCalendar;
import io.acko.adapters.crd.mapping.BoundedJson;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.application.usecase.AdmitResource;
import io.acko.domain.FakeInfoResponses;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.SpecLimits;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.aerospike.info.InfoRequest;
import io.acko.domain.aerospike.info.InfoResponses;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.NodeInfoQuery;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs Jazzer on admission and on the parsers of server responses. An exception is a finding, and
 * so is an input that needs more than the time or the heap. Its inputs are always new, so it runs
 * only if {@code -Dfuzz.seconds} sets the length.
 */
@Tag("nightly")
@EnabledIfSystemProperty(named = "fuzz.seconds", matches = "\\d+")
public class InputFuzzTest {
  private static final List<JsonObject> SAMPLES = samples();
  private static final UnaryOperator<String> NODE =
      FakeInfoResponses.stable("A1", 3, "B2", 2).set("statistics/uptime", "60").responses(3);

  @Test
  void findsNothing() throws Exception {
    Path output = Files.createDirectories(Path.of("target", "fuzz-reports"));
    // Without a long input to start from, the inputs stay a few bytes long for minutes.
    Path corpus = Files.createDirectories(output.resolve("corpus"));
    byte[] first = new byte[400];
    new Random(1).nextBytes(first);
    Files.write(corpus.resolve("first"), first);
    Process jazzer =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:+EnableDynamicAgentLoading",
                "-cp",
                System.getProperty("java.class.path"),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + InputFuzzTest.class.getName(),
                "--instrumentation_includes=io.acko.**",
                "--custom_hook_includes=io.acko.**",
                "--reproducer_path=" + output,
                "--coverage_report=" + output.resolve("coverage.txt"),
                "-artifact_prefix=" + output + "/",
                "-timeout=20",
                corpus.toString(),
                "-max_len=400",
                "-max_total_time=" + Integer.getInteger("fuzz.seconds"))
            .redirectErrorStream(true)
            .redirectOutput(output.resolve("jazzer.log").toFile())
            .start();

    assertThat(jazzer.waitFor()).as("see %s", output).isZero();
  }

  /**
   * Jazzer calls this once. Loading and instrumenting the classes must not count as a slow input.
   */
  public static void fuzzerInitialize() {
    SAMPLES.forEach(sample -> admit(sample, sample));
    BoundedJson.ofReview("{}".getBytes(UTF_8));
    new NodeInfoQuery(3).of(NODE);
  }

  /** Jazzer calls this with each input. */
  public static void fuzzerTestOneInput(FuzzedDataProvider data) {
    switch (data.consumeInt(0, 3)) {
      case 0 -> BoundedJson.ofReview(text(data, 100_000).getBytes(UTF_8));
      case 1 -> readNode(data);
      default -> {
        JsonObject stored = data.pickValue(SAMPLES);
        JsonObject spec = stored.map("spec").overlaidBy(data.pickValue(SAMPLES).map("spec"));
        for (int edits = data.consumeInt(1, 4); edits > 0; edits--) {
          spec = edit(spec, data).asMap();
        }
        admit(stored, stored.with("spec", spec));
      }
    }
  }

  private static void admit(JsonObject before, JsonObject after) {
    ValidatedResourceKind kind =
        ApiEnum.parse(ValidatedResourceKind.values(), before.text("kind").orElseThrow())
            .orElseThrow();
    AdmitResource admission =
        new AdmitResource(
            _ -> new ReadResult.Found<>(after.with("spec", SpecLimits.bounded(after.map("spec")))),
            _ -> new ReadResult.NotFound<>(),
            new UnixCronCalendar());
    AdmissionRequest request =
        AdmissionRequest.of(AdmissionOperation.UPDATE, kind, Optional.of(before), after);
    admission.validate(request.withAfter(admission.withDefaults(request)));
  }

  private static void readNode(FuzzedDataProvider data) {
    NodeInfoQuery query = new NodeInfoQuery(3);
    InfoResponses first = respond(query.first(), data);
    query.read(first, respond(query.second(first), data));
  }

  /** Replaces a few characters in the response of a healthy node. */
  private static InfoResponses respond(InfoRequest request, FuzzedDataProvider data) {

    StringBuilder body = new StringBuilder();
    request.body().lines().forEach(line -> body.append(line + "\t" + NODE.apply(line) + "\n"));
    int start = data.consumeInt(0, body.length());
    return request.read(
        body.replace(start, start + data.consumeInt(0, 20), text(data, 120_000)).toString());
  }

  /** Replaces, repeats or adds one value anywhere in a document. */
  private static JsonValue edit(JsonValue value, FuzzedDataProvider data) {
    if (!value.isEmpty() && data.consumeInt(0, 7) > 0) {
      if (value instanceof JsonObject object) {
        String name = data.pickValue(object.entries().keySet());
        return object.with(name, edit(object.get(name).orElseThrow(), data));
      }
      if (value instanceof JsonArray list) {
        List<JsonValue> items = new ArrayList<>(list.items());
        int index = data.consumeInt(0, items.size() - 1);
        items.set(index, edit(items.get(index), data));
        return JsonArray.of(items);
      }
    }
    return switch (data.consumeInt(0, 5)) {
      case 0 -> JsonValue.of(data.consumeLong());
      case 1 -> JsonValue.of(data.consumeBoolean());
      case 2 -> value.asMap().with(data.consumeString(30), edit(JsonNull.NULL, data));
      case 3 ->
          JsonArray.of(
              Collections.nCopies(
                  1 << data.consumeInt(0, 9),
                  value.asList().items().stream().findFirst().orElse(JsonNull.NULL)));
      default -> JsonValue.of(text(data, 4_000));
    };
  }

  /** Returns text with a repeated part, which is what makes a pattern backtrack. */
  private static String text(FuzzedDataProvider data, int length) {
    String part = data.consumeString(8);
    return data.consumeString(20)
        + part.repeat(data.consumeBoolean() ? length / Math.max(1, part.length()) : 1)
        + data.consumeString(20);
  }

  private static List<JsonObject> samples() {
    try (Stream<Path> files = Files.list(Path.of("samples"))) {
      List<String> names = files.map(Path::toString).sorted().toList();
      return InputFiles.read(names, InputStream.nullInputStream()).stream()
          .filter(one -> one.kind().startsWith("Aerospike"))
          .map(ParsedResource::object)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
