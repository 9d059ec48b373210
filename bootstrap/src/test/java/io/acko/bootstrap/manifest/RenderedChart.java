package io.acko.bootstrap.manifest;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.bootstrap.Wiring;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/**
 * Renders the chart with Helm's Go packages. If Go is missing, tests are skipped unless the build
 * requires it.
 */
public final class RenderedChart {
  private static final int NO_GO = 3;

  private final Path program;
  private final Path chart;

  private RenderedChart(Path program, Path chart) {
    this.program = program;
    this.chart = chart;
  }

  /** Writes the chart to a directory. */
  public static RenderedChart in(Path folder) {
    Outcome built = run(List.of(Path.of("src/test/chart/build").toAbsolutePath().toString()), "");
    if (built.code() == NO_GO && !Boolean.getBoolean("control-plane.required")) {
      System.err.println("SKIPPED: " + built.complaint().strip());
      Assumptions.abort(built.complaint());
    }
    assertThat(built.code()).as(built.complaint()).isZero();
    try {
      Wiring.chart().write(folder);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
    return new RenderedChart(Path.of(built.text().strip()), folder);
  }

  /** Returns all objects as YAML. The values must be valid. */
  public String text(String release, String namespace, String values) {
    Outcome rendered = render(release, namespace, values);
    assertThat(rendered.code()).as(rendered.complaint()).isZero();
    return rendered.text();
  }

  /** Returns the error message for invalid values. */
  public String renderError(String values) {
    Outcome rendered = render("acko", "ops", values);
    assertThat(rendered.code()).as(rendered.text()).isEqualTo(1);
    return rendered.complaint();
  }

  private Outcome render(String release, String namespace, String values) {
    return run(List.of(program.toString(), chart.toString(), release, namespace), values);
  }

  private static Outcome run(List<String> words, String input) {
    try {
      Path out = Files.createTempFile("rendered", ".yaml");
      Path err = Files.createTempFile("rendered", ".txt");
      try {
        Process process =
            new ProcessBuilder(words)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try (var stdin = process.getOutputStream()) {
          stdin.write(input.getBytes(StandardCharsets.UTF_8));
        }
        assertThat(process.waitFor(10, MINUTES)).as("%s exits", words).isTrue();
        return new Outcome(process.exitValue(), Files.readString(out), Files.readString(err));
      } finally {
        Files.delete(out);
        Files.delete(err);
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while rendering the chart", stopped);
    }
  }

  private record Outcome(int code, String text, String complaint) {}
}
