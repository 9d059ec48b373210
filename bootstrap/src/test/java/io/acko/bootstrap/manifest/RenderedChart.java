package io.acko.bootstrap.manifest;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.cluster.RequiredPrograms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Renders the chart with Helm. Without Helm, tests are skipped unless the build requires it. */
public final class RenderedChart {
  static final Path CHART = Path.of("chart");

  private static final String REQUIRED =
      "src/test/resources/io/acko/bootstrap/manifest/required-values.yaml";

  private RenderedChart() {}

  /** Returns all objects as YAML. The values must be valid. */
  public static String text(String release, String namespace, String values, String... options) {
    return render(release, namespace, values, options).successful();
  }

  /** Returns the error message for invalid values. */
  static String error(String values) {
    Outcome rendered = render("acko", "ops", values);
    assertThat(rendered.code()).as(rendered.out()).isEqualTo(1);
    return rendered.err();
  }

  /** Reads a file of the chart. */
  static String file(String path) {
    try {
      return Files.readString(CHART.resolve(path));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Runs Helm or a program that goes with it, and returns its standard output. */
  public static String run(String... command) {
    return run(List.of(command), "").successful();
  }

  private static Outcome render(
      String release, String namespace, String values, String... options) {
    List<String> command = new ArrayList<>(List.of("helm", "template", release, "./" + CHART));
    command.addAll(List.of("--namespace", namespace, "--values", REQUIRED, "--values", "-"));
    command.addAll(List.of(options));
    return run(command, values);
  }

  private static Outcome run(List<String> command, String input) {
    RequiredPrograms.need("the chart IS NOT TESTED", "helm");
    try {
      Path out = Files.createTempFile("rendered", ".yaml");
      Path err = Files.createTempFile("rendered", ".txt");
      try {
        Process process =
            new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try (var stdin = process.getOutputStream()) {
          stdin.write(input.getBytes(StandardCharsets.UTF_8));
        }
        assertThat(process.waitFor(2, MINUTES)).as("%s exits", command).isTrue();
        return new Outcome(process.exitValue(), Files.readString(out), Files.readString(err));
      } finally {
        Files.delete(out);
        Files.delete(err);
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while running " + command, stopped);
    }
  }

  private record Outcome(int code, String out, String err) {
    String successful() {
      assertThat(code).as("%s%s", err, out).isZero();
      return out;
    }
  }
}
