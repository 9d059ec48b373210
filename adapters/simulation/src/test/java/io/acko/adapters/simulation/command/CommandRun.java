package io.acko.adapters.simulation.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The exit code and the output of {@code acko simulate}. Whole runs are tested in this module,
 * because its tests share a JVM that has already optimized the simulator.
 */
record CommandRun(int code, String out, String err) {
  static CommandRun of(String... arguments) {
    return run("", arguments);
  }

  static CommandRun ofManifest(String manifest, String... options) {
    return run(manifest, Stream.concat(Stream.of("-"), Stream.of(options)).toArray(String[]::new));
  }

  static String output(int expectedCode, String... arguments) {
    CommandRun run = of(arguments);
    assertThat(run.code()).as(run.out() + run.err()).isEqualTo(expectedCode);
    return run.out();
  }

  private static CommandRun run(String input, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        new CommandLine(
                new SimulateCommand(
                    Map.of("COLUMNS", "100"), new ByteArrayInputStream(input.getBytes(UTF_8))))
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(arguments);
    return new CommandRun(code, out.toString(), err.toString());
  }
}
