package io.acko.bootstrap;

import io.acko.application.port.runtime.TimeSource;
import io.acko.bootstrap.wiring.CommandLineModule;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Runs the CLI in this process. */
public final class CliRunner {
  private final Map<String, String> environment = new TreeMap<>(Map.of("COLUMNS", "100"));
  private TimeSource time = () -> Instant.parse("2026-06-01T12:00:00Z");
  private Supplier<InputStream> input = InputStream::nullInputStream;

  /** The exit code and the output of a command. */
  public record Result(int code, String out, String err) {}

  public CliRunner with(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  public CliRunner withStdin(String text) {
    return withStdin(() -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Gives each command a new stream as its standard input. */
  public CliRunner withStdin(Supplier<InputStream> stream) {
    input = stream;
    return this;
  }

  public CliRunner at(TimeSource clock) {
    time = clock;
    return this;
  }

  public Result run(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = Main.commandLine(module(), words);
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    int code = line.execute(words);
    return new Result(code, out.toString(), err.toString());
  }

  private CommandLineModule module() {
    return new CommandLineModule(environment, input.get(), time);
  }
}
