package io.acko.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.acko.bootstrap.config.LogSetup;
import io.acko.bootstrap.config.OperatorSettings.LogFormat;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.KeyValuePair;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Checks that the commands and the log are connected to the escaping of control characters. */
class HostileTextTest {
  private static final String HOSTILE = "a\033[2J\u009b\u202e\r\nforged";

  @ParameterizedTest
  @ValueSource(strings = {"careless", HOSTILE})
  void commandNeedsNoEscapingOfItsOwn(String argument) {
    CommandLine line = Main.commandLine();
    Callable<Integer> careless =
        () -> {
          CommandLine self = line.getSubcommands().get("careless");
          self.getOut().println(HOSTILE);
          self.getErr().println(HOSTILE);
          throw new IllegalStateException(HOSTILE);
        };
    line.addSubcommand("careless", CommandSpec.wrapWithoutInspection(careless));
    StringWriter output = new StringWriter();
    line.setOut(new PrintWriter(output)).setErr(new PrintWriter(output));

    assertThat(line.execute(argument)).isPositive();
    assertHarmless(output.toString());
  }

  @ParameterizedTest
  @EnumSource(LogFormat.class)
  void logEscapesMessageValuesAndStackTrace(LogFormat format) {
    LoggerContext context = new LoggerContext();
    LoggingEvent event =
        new LoggingEvent(
            "", context.getLogger("test"), Level.WARN, HOSTILE, new Exception(HOSTILE), null);
    event.addKeyValuePair(new KeyValuePair("cause", HOSTILE));

    String entry = new String(LogSetup.encoder(format, context).encode(event), UTF_8);

    assertThat(entry).contains("cause", "java.lang.Exception");
    assertHarmless(entry);
  }

  private static void assertHarmless(String output) {
    assertThat(output)
        .contains("forged")
        .doesNotContain("\033", "\u009b", "\u202e", "\r", "\nforged");
  }
}
