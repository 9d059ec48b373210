package io.acko.bootstrap;

import io.acko.application.port.runtime.TimeSource;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.lifecycle.Operator;
import io.acko.bootstrap.wiring.Injectors;
import io.acko.bootstrap.wiring.OperatorModule;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import picocli.CommandLine;

/** Wires the operator as {@code acko run} does, with a test clock. */
public final class Wiring {
  private Wiring() {}

  public static Operator operator(Map<Setting, String> given, TimeSource clock) {
    return Injectors.wire(
        new OperatorModule(OperatorSettings.read(given), Operator.newIdentity(), clock),
        Operator.class);
  }

  /** Runs a command, asserts that it succeeds and returns its output. */
  public static String run(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = Main.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    if (line.execute(words) != 0) {
      throw new AssertionError(err.toString());
    }
    return out.toString();
  }
}
